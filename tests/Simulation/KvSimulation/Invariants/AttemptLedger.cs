using KvMessages.Replica;

namespace KvSimulation.Invariants;

/// <summary>The versions under which coordinators have tried to write, and what entitled them to each.</summary>
internal sealed class AttemptLedger
{
    private readonly HashSet<(Key, Version)> _ballots = [];
    private readonly HashSet<(Key, Version)> _traced = [];

    /// <summary>The answered writes of each value, without write-backs.</summary>
    public Timelines<(Key Key, ulong Digest), SentWrite> Writes { get; } = new(write => write.Source);

    /// <summary>The answers by which a replica has said that it never shows a version.</summary>
    public Timelines<(Key Key, Version Version), Source> Denials { get; } = new(source => source);

    public Timelines<(Key Key, Version Ballot), Source> Promises { get; } = new(source => source);

    /// <summary>The first answer to the write or lift of each ballot.</summary>
    public Dictionary<(Key Key, Version Ballot), Source> BallotWrites { get; } = [];

    public bool IsBallot(Key key, Version version) => _ballots.Contains((key, version));

    /// <summary>Whether a ballot has asked what has become of the attempt with this tag.</summary>
    public bool IsTraced(Key key, Version tag) => _traced.Contains((key, tag));

    public void OnAnswer(Source source, ReplicaRequest request, ReplicaReply reply)
    {
        switch (request)
        {
            case PrepareReplica prepare:
                OnPrepare(source, prepare, reply);
                break;
            case WriteReplica write when write is { IsWriteBack: false } or { MustHold: true }
                && IsBallot(write.Key, write.Entry.Version):
                BallotWrites.TryAdd((write.Key, write.Entry.Version), source);
                break;
            case WriteReplica { IsWriteBack: false, Entry: var entry }:
                if (reply is Superseded { MayHaveBeenShown: false })
                    Denials.Add((entry.Key, entry.Version), source);
                OnWrite(source, request, entry);
                break;
            case ReplaceReplica replace:
                if (reply is Journaled or Superseded { MayHaveBeenShown: false })
                    Denials.Add((replace.Key, replace.Replaced), source);
                if (reply is Journaled)
                    OnWrite(source, request, replace.Entry);
                break;
        }
    }

    private void OnPrepare(Source source, PrepareReplica prepare, ReplicaReply reply)
    {
        _ballots.Add((prepare.Key, prepare.Ballot));
        if (reply is not Promised)
            return;
        Promises.Add((prepare.Key, prepare.Ballot), source);
        if (prepare.Attempt != Version.None)
            _traced.Add((prepare.Key, prepare.Attempt));
    }

    private void OnWrite(Source source, ReplicaRequest request, Entry entry)
    {
        if (entry.IsAbsence)
            return;
        var chosenBy = source.Placement?.Version == request.Ring ? source.Placement : null;
        Writes.Add((entry.Key, TraceDigest.Of(entry.Value.Span)), new SentWrite(source, entry.Version, chosenBy));
    }
}

/// <param name="ChosenBy">The placement that the coordinator has used; null if the replica has another by now.</param>
internal readonly record struct SentWrite(Source Source, Version Version, Placement? ChosenBy);
