namespace KvCommands.Transactions;

/// <summary>Reads the JSON of a transaction, in any Unicode encoding.</summary>
internal static class TransactionInput
{
    /// <summary>The ring's limit.</summary>
    private const int MaxOperations = 128;

    private const string Shape = """Write one object, as in {"operations":[{"op":"get","key":"a"}]}.""";

    /// <exception cref="CommandFailure">It is no transaction. The message has the place.</exception>
    public static List<KvOperation> Read(byte[] input)
    {
        try
        {
            // The caller has limited the whole input, and no part of it grows past this as UTF-8.
            var longest = (3 * input.Length) + 1;
            using var text = new InputText(new MemoryStream(input), encoding: null, longest);
            return Parse(text);
        }
        catch (InvalidDataException e)
        {
            throw new CommandFailure(ExitCode.BadUsage, e.Message, e);
        }
    }

    private static List<KvOperation> Parse(InputText text)
    {
        var json = new JsonStream(text);
        if (json.Next().Type != JsonTokenType.StartObject || json.Next().Name != "operations"
            || json.Next().Type != JsonTokenType.StartArray)
            throw json.Error($"This is no transaction. {Shape}");
        List<KvOperation> operations =
            [.. json.Elements().Select((one, index) => OperationIn(text, one.Value, one.Location, index))];
        return json.Next().Type == JsonTokenType.EndObject && json.Next().Type == JsonTokenType.None
            ? operations
            : throw json.Error($"Something follows the operations. {Shape}");
    }

    private static KvOperation OperationIn(InputText text, JsonElement element, Location location, int index)
    {
        var place = $"Line {location.Line}, operations[{index}]";
        try
        {
            if (text.HasBadBytes(element.GetRawText()))
                throw new FormatException("It is not valid Unicode. Save it as UTF-8.");
            return index < MaxOperations
                ? OperationInput.Read(element)
                : throw new FormatException($"A transaction has at most {MaxOperations} operations.");
        }
        catch (Exception e) when (e is FormatException or CommandFailure)
        {
            throw new InvalidDataException($"{place}: {e.Message}", e);
        }
    }
}
