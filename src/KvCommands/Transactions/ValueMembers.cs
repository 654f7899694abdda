namespace KvCommands.Transactions;

/// <summary>The three fields that can hold a value. A <see cref="FormatException"/> is for the user.</summary>
/// <param name="Value">Base64, as over HTTP, although <c>--json</c> prints text under that name.</param>
/// <param name="Base64">Base64 beyond doubt.</param>
internal sealed record ValueMembers(string Value, string Text, string Base64)
{
    public static ValueMembers OfPut { get; } = new("value", "text", "valueBase64");

    public static ValueMembers OfCondition { get; } = new("ifValue", "ifText", "ifValueBase64");

    /// <returns>Null if all three are missing or null.</returns>
    public byte[]? Read(JsonMembers members, Action<string> warn)
    {
        if (members.OneOf(Value, Text, Base64) is not { } name)
            return null;
        if (name == Text)
            return members.Bytes(name);

        var advice = $"For text, use '{Text}' in place of '{name}'.";
        try
        {
            var encoded = members.Text(name)!;
            var bytes = Cells.FromBase64(encoded, "value");
            if (name == Value && MayBeText(encoded, bytes))
            {
                warn($"'{Value}' is Base64, so {Cells.Quote(encoded)} stands for {bytes.Length} other bytes. {advice} "
                    + $"If you mean those bytes, use '{Base64}'.");
            }

            return bytes;
        }
        catch (FormatException e)
        {
            throw new FormatException($"{e.Message} {advice}", e);
        }
    }

    /// <summary>Text that is Base64 by chance has no padding. Of such text, only short words decode to text.</summary>
    private static bool MayBeText(string encoded, byte[] decoded) => encoded.Contains(' ')
        || (encoded.TrimEnd() is [.., not '='] && (Cells.AsText(decoded) is null || IsWordOrNumber(encoded)));

    private static bool IsWordOrNumber(string text) => !text.Any(char.IsAsciiLetterUpper)
        || text.Skip(1).All(char.IsAsciiLetterLower) || text.All(char.IsAsciiLetterUpper);
}
