using KvPlatform.Text;

namespace KvCommands.Prefixes;

/// <summary>What <c>akka-kv usage</c> prints.</summary>
/// <param name="Direct">The keys under the prefix that are in no folder.</param>
/// <param name="Others">The sum of the folders that are not named.</param>
internal sealed record UsageReport(
    string Prefix, Amount Total, Amount Direct, IReadOnlyList<(string Name, Amount Amount)> Folders,
    long OtherCount, Amount Others, IReadOnlyList<(string Name, Amount Amount)> Largest)
{
    public string ToText()
    {
        // Names come last, since a long one would push the numbers off the screen.
        var rows = Folders.Select(folder => Cells(folder.Amount, Escaping.Field(folder.Name))).ToList();
        if (OtherCount > 0)
            rows.Add(Cells(Others, OtherCount == 1 ? "(1 other folder)" : $"({OtherCount:N0} other folders)"));
        if (Direct.Keys > 0)
            rows.Add(Cells(Direct, "(in no folder)"));
        rows.Add(Cells(Total, "(total)"));
        var folders = TextTable.Of(["KEYS", "SIZE", "FOLDER"], rows);
        var values = Largest.Select(entry => new[] { Display.Bytes(entry.Amount.Bytes), Escaping.Field(entry.Name) });
        return Largest.Count == 0 ? folders : folders + "\n\n" + TextTable.Of(["SIZE", "LARGEST VALUES"], values);
    }

    public string ToJson() => JsonLine.Of(json =>
    {
        json.WriteString("prefix", Prefix);
        Write(json, Total);
        json.WriteStartArray("folders");
        foreach (var (name, amount) in Folders)
        {
            json.WriteStartObject();
            json.WriteString("folder", name);
            Write(json, amount);
            json.WriteEndObject();
        }

        json.WriteEndArray();
        json.WriteStartObject("otherFolders");
        json.WriteNumber("count", OtherCount);
        Write(json, Others);
        json.WriteEndObject();
        json.WriteStartObject("inNoFolder");
        Write(json, Direct);
        json.WriteEndObject();
        json.WriteStartArray("largest");
        foreach (var (name, amount) in Largest)
        {
            json.WriteStartObject();
            json.WriteString("key", name);
            json.WriteNumber("bytes", amount.Bytes);
            json.WriteEndObject();
        }

        json.WriteEndArray();
    });

    private static string[] Cells(Amount amount, string name) =>
        [$"{amount.Keys:N0}", Display.Bytes(amount.Bytes), name];

    private static void Write(Utf8JsonWriter json, Amount amount)
    {
        json.WriteNumber("keys", amount.Keys);
        json.WriteNumber("bytes", amount.Bytes);
    }
}
