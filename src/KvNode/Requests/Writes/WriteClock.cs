using KvMessages;
using KvMessages.Client;
using KvNode.Clock;

namespace KvNode.Requests;

internal sealed class WriteClock(HybridClock clock) : IWriteClock
{
    public ProvisionalWrites Provisional { get; } = new(clock);

    public bool IsCompared => clock.Comparison.IsMade;

    public bool IsApart => clock.IsApart;

    public string Hindrance => clock.Hindrance;

    public long ExpiryTime => clock.Expiry.Now;

    public void Observe(Version seen) => clock.TryObserve(seen);

    public bool TryNext(out Version version) => clock.TryNext(out version);

    public Entry Stamp(ClientRequest write, Version version) => write is PutEntity put
        ? Entry.Put(put.Key, version, put.Value, put.TimeToLive is { } ttl ? clock.Expiry.After(ttl) : put.ExpiresAt)
        : Entry.Tombstone(write.Key, version);

    public bool TryBeginProvisional(Key key) => Provisional.TryBegin(key);

    public void EndProvisional() => Provisional.End();
}
