namespace Akka.Kv.Client;

/// <summary>One step towards a copy of a watched prefix.</summary>
/// <remarks><see cref="Delete.IsExpired"/> and <see cref="Synced.At"/> count for neither equality nor text.</remarks>
public abstract record KvChange
{
    private KvChange()
    {
    }

    /// <summary>Start an empty copy. A <see cref="Put"/> for each key follows. It may come at any time.</summary>
    public sealed record Reset : KvChange;

    /// <summary>Store the entry. It may be one that the copy already has.</summary>
    /// <param name="Entry">The key's current entry.</param>
    public sealed record Put(KvEntry Entry) : KvChange;

    /// <summary>Remove the key, if the copy has it.</summary>
    /// <param name="Key">The key that has no value any more.</param>
    public sealed record Delete(string Key) : KvChange
    {
        /// <summary>True if the value has expired. False proves nothing, since a node does not always know.</summary>
        public bool IsExpired { get; init; }

        /// <summary>Compares only the keys.</summary>
        public bool Equals(Delete? other) => other is not null && Key == other.Key;

        /// <inheritdoc/>
        public override int GetHashCode() => HashCode.Combine(base.GetHashCode(), Key);

        /// <inheritdoc/>
        public override string ToString() => $"{nameof(Delete)} {{ {nameof(Key)} = {Key} }}";
    }

    /// <summary>The copy is complete: use it. It follows each round of changes.</summary>
    public sealed record Synced : KvChange
    {
        /// <summary>
        /// The ring time before which every write that a majority acknowledged has been delivered; null if the node's
        /// release does not tell. Heartbeats are hidden, so no later time is told while nothing changes.
        /// </summary>
        public DateTimeOffset? At { get; init; }

        /// <summary>Only a follower's watch has any.</summary>
        internal WireCut? Cut { get; init; }

        /// <summary>True for any other <see cref="Synced"/>.</summary>
        public bool Equals(Synced? other) => other is not null;

        /// <inheritdoc/>
        public override int GetHashCode() => base.GetHashCode();

        /// <inheritdoc/>
        public override string ToString() => $"{nameof(Synced)} {{ }}";
    }
}
