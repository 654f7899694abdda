namespace KvHistory;

/// <summary>What an <see cref="OperationKind.Add"/> asks for.</summary>
/// <param name="ExpiresAt">The earliest expiry of a counter that it creates; null = never.</param>
/// <param name="ExpirySlack">By how many milliseconds that expiry may be later.</param>
public sealed record Increment(long By, long? ExpiresAt = null, long ExpirySlack = 0)
{
    public long? Min { get; init; }

    public long? Max { get; init; }

    /// <summary>If so, a put or a delete of the same group may replace its sum before that is stored.</summary>
    public bool IsOfTransaction { get; init; }

    /// <summary>Whether it would take this value past the bound that lies ahead.</summary>
    public bool PassesBound(Int128 value) =>
        By < 0 ? Min is { } min && value + By < min : By > 0 && Max is { } max && value + By > max;

    /// <summary>As in a history file.</summary>
    public override string ToString() => Term("by", By).TrimStart()
        + (ExpiresAt is null ? "" : string.Create(CultureInfo.InvariantCulture, $" until {ExpiresAt} {ExpirySlack}"))
        + Term("min", Min) + Term("max", Max);

    private static string Term(string word, long? number) =>
        number is null ? "" : string.Create(CultureInfo.InvariantCulture, $" {word} {number}");
}
