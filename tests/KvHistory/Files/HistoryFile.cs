using System.Security.Cryptography;
using System.Text;

namespace KvHistory.Files;

/// <summary>
/// Histories in files of printable ASCII, made to be compared line by line. A first line with the version of the
/// format; a line <c>seed N</c>; one <c>option "name" "value"</c> for each option, in order of the names; then the
/// entries as they were recorded, one a line:
/// <code>
/// op START END cCLIENT nNODE put|delete|get|add "KEY" "VALUE"|- ACK/FROM OUTCOME VERSION|- STATUS|-
/// range START END cCLIENT nNODE own|cluster "FIRST" "END"|- LIMIT|- complete|broken|left EARLIEST LATEST COUNT
/// watch SINCE AT cCLIENT nNODE reset|change|synced|polled|unchanged "KEY" EARLIEST LATEST
/// call START END cCLIENT nNODE transaction|singlekey|listing|snapshot OUTCOME
/// fault AT "WHAT"
/// event AT "WHAT"
/// </code>
/// Times are ticks of 100 ns, a version has 16 hex digits, a dash is nothing. A conditional write goes on with
/// <c>if absent|present|VERSION</c>, an increment with <c>by NUMBER</c> and, if it has a time to live,
/// <c>until AT SLACK</c>, then its <c>min NUMBER</c> and <c>max NUMBER</c>; an expiry change with <c>to AT SLACK</c>.
/// A write with a window has <c>between AFTER UNTIL</c>, and one with a deadline <c>not-after TIME</c>.
/// The OUTCOME is acknowledged, refused or unknown. Where values expire,
/// <c>expires AT</c>, <c>slack LENGTH</c> and <c>clocks EARLIEST LATEST</c> (<see cref="ClockReadings"/>) follow, in
/// milliseconds. Behind the COUNT of a range its entries follow, each as <c>"KEY" "VALUE" VERSION EXPIRES|-</c>.
/// A listing of folders ends with <c>folders "DELIMITER"</c>.
/// A watch that has read a value goes on with <c>found</c> and such an entry.
/// A call goes on with its <c>status</c>, <c>opened</c> and <c>clocks</c>, the number of its parts, and each as
/// <c>KIND "KEY"</c>, its <c>if</c>, <c>equals</c>, <c>failed</c> or <c>not-added</c>, <c>by</c>, <c>min</c>,
/// <c>max</c>, <c>sum-expires</c>, <c>expires</c> and <c>slack</c>, and <c>"VALUE"|- VERSION|-</c>.
/// </summary>
public static class HistoryFile
{
    internal const string FirstLine = "kv-history 2";

    // A byte order mark would be two files of one history.
    private static readonly Encoding Ascii = new UTF8Encoding(encoderShouldEmitUTF8Identifier: false);

    /// <summary>The stream stays open.</summary>
    public static void Write(History history, Stream stream)
    {
        using var lines = new StreamWriter(stream, Ascii, leaveOpen: true);
        HistoryWriter.Write(history, lines);
    }

    /// <summary>SHA-256 of the bytes that <see cref="Write"/> writes, as lower-case hex digits.</summary>
    public static string Digest(History history)
    {
        using var hash = SHA256.Create();
        using (var stream = new CryptoStream(Stream.Null, hash, CryptoStreamMode.Write))
            Write(history, stream);
        return Convert.ToHexStringLower(hash.Hash!);
    }
}
