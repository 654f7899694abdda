using KvNode.Replica.Journaling;

namespace KvNode.Replica.Partitions;

/// <summary>What a replica does with a request: it answers, journals an entry, or lets it wait.</summary>
internal readonly record struct ReplicaStep
{
    /// <summary>The request is served again when a journal write of its key has ended.</summary>
    public static ReplicaStep Wait => default;

    public ReplicaReply? Reply { get; init; }

    public Entry? Journals { get; init; }

    /// <inheritdoc cref="JournalWrite.IsShown"/>
    public bool IsShown { get; init; }

    /// <inheritdoc cref="JournalWrite.IsReplacement"/>
    public bool IsReplacement { get; init; }

    /// <inheritdoc cref="Change.StaysAbsent"/>
    public bool StaysAbsent { get; init; }

    public static implicit operator ReplicaStep(ReplicaReply reply) => new() { Reply = reply };
}
