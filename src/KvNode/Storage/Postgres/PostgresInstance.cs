using System.Diagnostics.CodeAnalysis;

namespace KvNode.Storage.Postgres;

/// <summary>One run of a server that the node has found writable.</summary>
/// <param name="startTime">Exact to a microsecond, so it also tells a server from its physical copies.</param>
/// <param name="address">The host and port under which it was reached.</param>
[SuppressMessage("Design", "CA1001", Justification = "The source has no timer.")]
internal sealed class PostgresInstance(string startTime, string address)
{
    private readonly CancellationTokenSource _replaced = new();

    public string StartTime => startTime;

    public string Address => address;

    /// <summary>Cancelled when the node has gone on to another server, or to a later run of this one.</summary>
    public CancellationToken Replaced => _replaced.Token;

    /// <summary>Does not wait for the callbacks: Npgsql's contacts the server, which may hang.</summary>
    public void Replace() => _ = _replaced.CancelAsync();
}
