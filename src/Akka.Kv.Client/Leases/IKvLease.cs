namespace Akka.Kv.Client;

/// <summary>A <see cref="KvLease"/>, or a test's substitute for one. Disposing of it releases it.</summary>
public interface IKvLease : IAsyncDisposable
{
    /// <summary>The key that stands for the lease.</summary>
    string Key { get; }

    /// <summary>
    /// Greater than that of every earlier holder. A process can stall at any moment, so pass it to the resource that
    /// the lease guards, and let that refuse a token below the highest that it has seen.
    /// </summary>
    ulong FencingToken { get; }

    /// <summary>
    /// A check that lets a transaction apply only while the lease's key is this holder's. The ring judges it, so it is
    /// right however long the holder has stalled. Renewals do not change it.
    /// </summary>
    /// <exception cref="NotSupportedException">The class does not implement this member.</exception>
    KvOperation Fence => throw new NotSupportedException($"{GetType().Name} guards no transactions: implement Fence.");

    /// <summary>
    /// Cancelled when the holder must stop: a safety margin before the lease could expire, when a renewal finds the key
    /// changed, and when the lease is released or its client disposed of. A lost lease never comes back.
    /// </summary>
    CancellationToken Lost { get; }

    /// <summary>Whether the holder may act. It reads the clock, so it is right even when timers run late.</summary>
    bool IsHeld { get; }

    /// <summary>Cancels <see cref="Lost"/>, and then frees the key for the next holder.</summary>
    /// <remarks>In between, the callbacks of <see cref="Lost"/> have the safety margin to end.</remarks>
    /// <param name="cancellationToken">Ends the wait, not the release.</param>
    /// <exception cref="KvException">The key was not freed. The client keeps trying until it expires.</exception>
    Task ReleaseAsync(CancellationToken cancellationToken = default);
}
