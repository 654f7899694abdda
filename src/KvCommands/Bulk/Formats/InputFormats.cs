using System.Text.RegularExpressions;

namespace KvCommands.Bulk.Formats;

/// <summary>Tells the format of an input by its content, and starts its reader.</summary>
internal static class InputFormats
{
    /// <param name="note">Told of what is ignored.</param>
    /// <exception cref="InvalidDataException">While it is read: the rest of the input cannot be understood.</exception>
    public static IEnumerable<Item> Read(InputText text, FileFormat? format, Action<string> note)
    {
        // An export of no entries looks the same as one that has failed at once.
        if (text.BytesRead == 0)
            note("The input is empty. If you expected entries, check the command that wrote it.");
        return (format ?? Detect(text.Head)) switch
        {
            FileFormat.Csv => new CsvInput(text, note).Rows(),
            FileFormat.Etcd => EtcdInput.Read(new(text), note),
            FileFormat.Consul => ConsulInput.Read(new(text)),
            _ => JsonLinesInput.Read(text),
        };
    }

    private static FileFormat Detect(string head)
    {
        if (Has(@"\A\s*\{\s*""(header|kvs)""\s*:"))
            return FileFormat.Etcd;
        if (Has(@"\A\s*\[\s*[\]{]"))
            return FileFormat.Consul;
        if (Has(@"\A\s*(\{\s*""|\z)"))
            return FileFormat.Jsonl;
        return CsvHeader.Find(head) is null && Has(@"(\A|[\r\n])\s*\{") ? FileFormat.Jsonl : FileFormat.Csv;

        bool Has(string pattern) => Regex.IsMatch(head, pattern, RegexOptions.NonBacktracking);
    }
}
