using KvCommands.Tests.Model.Time;

namespace KvCommands.Tests.Model.Ring;

/// <summary>One step in the history of a key.</summary>
/// <param name="Value">Null for a deletion or an expiry.</param>
/// <param name="Author">A command's name, <see cref="Client"/> or <see cref="Expiry"/>.</param>
internal sealed record Write(string Key, string? Value, DateTimeOffset? ExpiresAt, string Author)
{
    public const string Client = "client";
    public const string Expiry = "expiry";

    public DateTimeOffset At { get; init; }

    public KvVersion Version { get; init; }

    /// <summary>The number of its transaction; null for a plain write.</summary>
    public int? Transaction { get; init; }

    public bool IsOfCommand => Author is not (Client or Expiry);

    public override string ToString() => $"{Key}={Value ?? "(none)"}"
        + (ExpiresAt is null ? "" : $" until {Trace.Show(ExpiresAt)}")
        + (Transaction is null ? "" : $" in T{Transaction}");
}
