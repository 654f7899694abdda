namespace KvCommands.Bulk.Formats;

/// <summary>Recognizes valid JSON that is not JSON Lines, and says how to convert it.</summary>
internal static class JsonLayout
{
    public const string FlatObjectAdvice =
        "To import each field of an object as an entry, convert the input with: jq -c 'to_entries[]'.";

    /// <returns>Null unless the input begins with a valid object that spans several lines.</returns>
    public static string? AdviceOn(InputText text)
    {
        var head = Encoding.UTF8.GetBytes(text.Head.TrimStart());
        var reader = new Utf8JsonReader(head, text.IsAllInHead, state: default);
        var isFlat = true;
        try
        {
            if (!reader.Read() || reader.TokenType != JsonTokenType.StartObject)
                return null;
            while (reader.Read() && reader.CurrentDepth > 0)
            {
                if (reader is { TokenType: JsonTokenType.PropertyName, CurrentDepth: 1 })
                    isFlat &= Cells.Name(Encoding.UTF8.GetString(reader.ValueSpan)) is not ("key" or "entries");
            }
        }
        catch (JsonException)
        {
            // The caller reports the broken line.
            return null;
        }

        if (!head.AsSpan(0, (int)reader.BytesConsumed).TrimEnd("\r\n"u8).ContainsAny("\r\n"u8))
            return null;
        return isFlat ? FlatObjectAdvice : "The input's objects span several lines; 'jq -c .' joins them.";
    }
}
