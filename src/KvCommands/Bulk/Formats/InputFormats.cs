using System.Text.RegularExpressions;

namespace KvCommands.Bulk.Formats;

/// <summary>Tells the format of an input by its content, and starts its reader.</summary>
internal static class InputFormats
{
    public const string WatchAdvice = "Import does not replay a watch. To copy the entries, use 'akka-kv export'.";

    /// <param name="note">Told of what is ignored, or looks like a mistake.</param>
    /// <param name="values">What the user has said of JSON Lines.</param>
    /// <param name="lacksKeys">Told if the input shows that it is incomplete; null = it is a note.</param>
    /// <exception cref="InvalidDataException">While it is read: the rest of the input cannot be understood.</exception>
    public static IEnumerable<Item> Read(
        InputText text, FileFormat? format, Action<string> note, ValueForm? values = null,
        Action<string>? lacksKeys = null)
    {
        // An export of no entries looks the same as one that has failed at once.
        if (text.IsEmpty)
            note("The input is empty. If you expected entries, check the command that wrote it.");
        return (format ?? Detect(text)) switch
        {
            not FileFormat.Jsonl when values is not null => throw CommandFailure.Usage(
                "--values is only for JSON Lines. In CSV, the column 'encoding' marks Base64."),
            FileFormat.Csv => new CsvInput(text, note).Rows(),
            FileFormat.Etcd => EtcdInput.Read(new(text), note, lacksKeys ?? note),
            FileFormat.Consul => ConsulInput.Read(new(text), isNamed: format is not null),
            _ => new JsonLinesInput(text, values, lacksKeys ?? note).Items(),
        };
    }

    /// <exception cref="InvalidDataException">It is in none of the formats.</exception>
    public static FileFormat Detect(InputText text)
    {
        // With sorted fields, 'count' comes first.
        if (Has(@"\A\s*\{(\s*""(count|more)""\s*:[^,{}]*,)*\s*""(header|kvs)""\s*:"))
            return FileFormat.Etcd;
        if (Has(@"\A\s*\[\s*[\]{]"))
            return FileFormat.Consul;
        if (Has(@"\A\s*(\{\s*""|\z)"))
            return FileFormat.Jsonl;
        if (Has(@"\A(retry: \d+\s+event: |data: \{)"))
            throw new InvalidDataException($"The input has the events of /v0/watch. {WatchAdvice}");
        if (CsvHeader.Find(text.Head) is not null)
            return FileFormat.Csv;
        if (text.HasBadBytes(text.Head))
            throw text.Undecodable();
        return Has(@"(\A|[\r\n])\s*\{") ? FileFormat.Jsonl : FileFormat.Csv;

        bool Has(string pattern) => Regex.IsMatch(text.Head, pattern, RegexOptions.NonBacktracking);
    }
}
