using System.Globalization;
using System.Text;
using KvMessages.Peer;
using KvNode.Replica.Journaling;

namespace KvNode.History;

/// <summary>
/// A <see cref="FolderHistory"/> as text. Each line holds one fact, and begins with a keyword. A reader skips unknown
/// lines, and extra words at the end of a line.
/// </summary>
internal static class HistoryText
{
    private const string Transactions = "transactions";

    /// <summary>
    /// Follows <see cref="Transactions"/>, and cancels it. An earlier release reads only that word, and so keeps a
    /// loaded snapshot out of a running ring too.
    /// </summary>
    private const string Snapshot = "snapshot";

    private static readonly CultureInfo Invariant = CultureInfo.InvariantCulture;

    public static string Write(FolderHistory history)
    {
        var text = new StringBuilder();
        if (!history.Runs.IsEmpty)
        {
            text.Append(Invariant, $"node {history.Address} {history.Incarnation}\n")
                .Append(Invariant, $"table {history.Table} {history.Serial}\n")
                .Append(Invariant, $"floor {history.Cutoff.Value}\n");
        }

        if (history.CurrentUntil is { } current)
            text.Append(Invariant, $"current {current}\n");
        if (history.Lineage is { } lineage)
            text.Append(Invariant, $"ring {WordsOf(lineage)}\n");
        if (history.Origin is { } origin)
            text.Append(Invariant, $"origin {WordsOf(origin)}\n");
        foreach (var (began, reached) in history.Runs)
            text.Append(Invariant, $"run {began} {reached.Journal} {reached.Event}\n");
        foreach (var (address, seen) in history.Peers)
            text.Append(Invariant, $"peer {address} {seen.Incarnation} {seen.Run} {seen.Journal} {seen.Event}\n");
        return text.ToString();
    }

    /// <param name="text">Null gives <see cref="FolderHistory.None"/>.</param>
    /// <exception cref="IOException">A number cannot be read.</exception>
    public static FolderHistory Read(string? text)
    {
        try
        {
            return (text ?? "").Split('\n').Select(line => line.Split(' ')).Aggregate(FolderHistory.None, Add);
        }
        catch (Exception e) when (e is FormatException or OverflowException)
        {
            throw new IOException(
                $"the node's history (the file 'history', or that row of the table 'meta') is damaged: {e.Message} "
                + "Move it aside: a node with peers is then refilled from them",
                e);
        }
    }

    private static FolderHistory Add(FolderHistory history, string[] line) => line switch
    {
        ["node", var address, var incarnation, ..] =>
            history with { Address = address, Incarnation = Number(incarnation) },
        ["table", var id, var serial, ..] => history with { Table = id, Serial = Number(serial) },
        ["floor", var cutoff, ..] => history with { Cutoff = new Version(ulong.Parse(cutoff, Invariant)) },
        ["current", var time, ..] => history with { CurrentUntil = Number(time) },
        ["ring", var ring, var time, var dead, .. var flags] =>
            history with { Lineage = LineageIn(ring, time, dead, flags) },
        ["origin", var ring, var time, var dead, .. var flags] =>
            history with { Origin = LineageIn(ring, time, dead, flags) },
        ["run", var began, var journal, var last, ..] => history with
        {
            Runs = history.Runs.Add(new NodeRun(Number(began), new JournalPosition(Number(journal), Number(last)))),
        },
        ["peer", var address, var incarnation, var run, var journal, var last, ..] => history with
        {
            Peers = history.Peers.SetItem(
                address, new FolderProgress(Number(incarnation), Number(run), Number(journal), Number(last))),
        },
        _ => history,
    };

    private static string WordsOf(Lineage lineage) =>
        string.Create(Invariant, $"{lineage.Ring:x16} {lineage.Time} {lineage.Dead}")
        + (lineage.IsSnapshot ? $" {Transactions} {Snapshot}" : lineage.HasTransactions ? $" {Transactions}" : "");

    private static Lineage LineageIn(string ring, string time, string dead, string[] flags) =>
        new(ulong.Parse(ring, NumberStyles.HexNumber, Invariant), Number(time), int.Parse(dead, Invariant))
        {
            HasTransactions = flags.Contains(Transactions) && !flags.Contains(Snapshot),
            IsSnapshot = flags.Contains(Snapshot),
        };

    private static long Number(string word) => long.Parse(word, Invariant);
}
