namespace KvHistory;

/// <summary>What an <see cref="OperationKind.Expire"/> asks for, unless it removes the expiry.</summary>
/// <param name="At">The earliest expiry that it may set.</param>
/// <param name="Slack">By how many milliseconds that may be later.</param>
public sealed record NewExpiry(long At, long Slack = 0)
{
    /// <summary>As in a history file.</summary>
    public override string ToString() => string.Create(CultureInfo.InvariantCulture, $"to {At} {Slack}");
}
