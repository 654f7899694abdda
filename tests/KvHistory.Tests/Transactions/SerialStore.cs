namespace KvHistory.Tests.Transactions;

/// <summary>Carries out random calls one after the other, and then blurs their times and hides some outcomes.</summary>
internal sealed class SerialStore(Random chance)
{
    private const int Pace = 10;

    private static readonly string[] Keys = ["a", "b", "c", "d"];

    private readonly Dictionary<string, (string Value, ulong Tag)> _rows = [];
    private ulong _lastTag;

    /// <summary>One call in this many has an unknown outcome.</summary>
    public int Unknown { get; init; } = 8;

    public List<RecordedCall> Draw(int count) => [.. Enumerable.Range(0, count).Select(Next)];

    private RecordedCall Next(int turn)
    {
        var keys = Keys.OrderBy(_ => chance.Next()).Take(1 + chance.Next(3)).ToList();
        var asked = new RecordedCall
        {
            Kind = keys.Count == 1 ? CallKind.SingleKey : CallKind.Transaction,
            Parts = [.. keys.Select(key => Ask(key, turn))],
            Outcome = Outcome.Unknown,
            Start = (turn * Pace) - chance.Next(3 * Pace),
            End = (turn * Pace) + chance.Next(3 * Pace),
        };
        if (chance.Next(Unknown) > 0)
            return Perform(asked);
        if (chance.Next(2) == 0)
            Perform(asked);
        return asked with { Start = asked.Start - (10 * Pace), End = asked.Start - chance.Next(10 * Pace) };
    }

    private KeyPart Ask(string key, int turn)
    {
        var part = chance.Next(5) switch
        {
            < 2 => KeyPart.Put(key, $"v{turn}"),
            < 3 => KeyPart.Delete(key),
            _ => KeyPart.Get(key),
        };
        return chance.Next(12) switch
        {
            0 => part.IfAbsent(),
            1 => part with { Condition = Precondition.Present },
            < 4 when _rows.TryGetValue(key, out var row) => part.If(row.Tag),
            4 => part with { IfValue = _rows.GetValueOrDefault(key).Value ?? "none" },
            _ => part,
        };
    }

    private RecordedCall Perform(RecordedCall call) => call.Parts.FirstOrDefault(part => !Holds(part)) is { } failing
        ? call with
        {
            Outcome = Outcome.Refused,
            Parts = [.. call.Parts.Select(part => part == failing ? part.Failing(TagOf(part.Key)) : part)],
        }
        : call with { Outcome = Outcome.Acknowledged, Parts = [.. call.Parts.Select(Apply)] };

    private bool Holds(KeyPart part) => part.IfValue is { } expected
        ? _rows.GetValueOrDefault(part.Key).Value == expected
        : part.Condition?.Holds(TagOf(part.Key)) != false;

    private KeyPart Apply(KeyPart part)
    {
        if (!part.IsWrite)
            return part with { Value = _rows.GetValueOrDefault(part.Key).Value, Tag = TagOf(part.Key) };
        _lastTag++;
        if (part.Value is { } value)
            _rows[part.Key] = (value, _lastTag);
        else
            _rows.Remove(part.Key);
        return part with { Tag = _lastTag };
    }

    private ulong? TagOf(string key) => _rows.TryGetValue(key, out var row) ? row.Tag : null;
}
