using System.Globalization;
using KvMessages;
using KvNode.Ballots;
using KvNode.Requests;
using static KvNode.Tests.Ballots.BallotSamples;

namespace KvNode.Tests.Ballots;

/// <summary>
/// Plays events to a <see cref="ConditionalWrite"/>: its node's second request, which needs its key to be absent.
/// <c>ab:ok</c> is the answer of the first two replicas to the latest request, and <c>C:ok</c> that of the third to the
/// first request. The other events are listed in <see cref="Events"/>; <c>+2</c> queues an increment by 2.
/// </summary>
internal sealed class BallotScript : IBallotHost
{
    private static readonly Dictionary<string, ReplicaReply> Replies = new()
    {
        ["empty"] = Holds(null),
        ["value"] = Holds(Value(3)),
        ["deleted"] = Holds(Entry.Tombstone(Stage.Key, V(3))),
        ["expired"] = Holds(Value(3, expiresAt: 0)),
        ["expiring"] = Holds(Value(3, expiresAt: 15)),
        ["five"] = Holds(Text("5")),
        ["almost-full"] = Holds(Text($"{long.MaxValue - 1}")),
        ["fifty"] = Holds(Text("50", version: 15)),
        ["built-on"] = Holds(Text("50", version: 15), shownAs: 10),
        ["forgotten"] = new Promised(Text("50", version: 15), [], MayHaveForgotten: true),
        ["own"] = Holds(Value(10), shownAs: 10),
        ["overwritten"] = Holds(Value(15)),
        ["intent"] = Holds(ProbeResolver.WithIntent(Text("5"))),
        ["intent-absent"] = Holds(ProbeResolver.WithIntent(Entry.Tombstone(Stage.Key, V(3)))),
        ["own-intent"] = Holds(ProbeResolver.WithIntent(Value(10).Lift(V(15))), shownAs: 10),
        ["ok"] = new Journaled(V(10)),
        ["outbid"] = new Superseded(V(20)),
        ["failed"] = new ReplicaFailed("disk full"),
        ["moved"] = NotAsked.Moved,
    };

    private readonly Transcript _transcript = new();
    private readonly CountingClock _clock = new();
    private readonly List<int> _rounds = [];
    private TimeSpan? _alarm;
    private TimeSpan _until = Stage.Deadline;
    private Turn? _turn;
    private Turn? _lastQueued;
    private bool _isPromiseHandled;
    private bool _isUnlikely;
    private bool _isCold;
    private bool _lacksMemory;
    private bool _isCutOff;

    public ConditionalWrite Write => field ??= new ConditionalWrite(this, _clock);

    public ClientRequest Request { get; init; } =
        new PutEntity(Stage.Key, new Quorum(2, 3), Stage.Deadline, new byte[1], null) { Condition = Condition.Absent };

    /// <summary>What this node holds of the key.</summary>
    public Entry? Copy { get; init; }

    public bool IsClosing { get; init; }

    public Permit Permit { get; set; }

    public SentEntry Inherited { get; init; }

    public BallotSettings Settings { get; } = new()
    {
        CloseAfter = Stage.Deadline,
        Patience = 2 * BallotPause.Shortest,
        MaxPause = Stage.Deadline,
    };

    public ReplicationSettings Replication { get; } = Stage.Settings;

    public HashRing Ring { get; init; } = HashRing.Of(Conditional);

    public KeyQueues Queues { get; } = new();

    public bool IsContended { get; private set; }

    public TimeSpan Now { get; private set; }

    public bool IsAlarmSet => _alarm is not null;

    public Version Abandoned { get; private set; }

    public TimeSpan WriteTime { get; set; }

    public int Ballots { get; private set; }

    /// <summary>The last entry that was written or lifted.</summary>
    public Entry? Sent { get; private set; }

    private Dictionary<string, Action> Events => new()
    {
        ["level"] = Write.OnLevelReached,
        ["turn"] = () => Write.OnTurn(null),
        ["turn-with-observation"] = () => Write.OnTurn(new Observation(new ConditionFailed(V(3), 2, 3), Arrivals: 2)),
        ["turn-with-old-observation"] = () =>
            Write.OnTurn(new Observation(new ConditionFailed(V(3), 2, 3), Arrivals: 1)),
        ["found"] = () => Write.OnRead(new Found(Value(3), 2, 3)),
        ["found-five"] = () => Write.OnRead(new Found(Text("5"), 2, 3)),
        ["not-found"] = () => Write.OnRead(new NotFound(2, 3)),
        ["failure"] = () => Write.OnFailure(new Unavailable("not now", Stage.Deadline)),
        ["cold"] = () => _isCold = true,
        ["copy"] = () => Write.OnCopy(new LocalCopy(Copy, IsInStep: true)),
        ["alarm"] = RingAlarm,
        ["grant"] = () => Decide(Permit.Granted),
        ["withdraw"] = () => Decide(Permit.Withdrawn),
        ["deadline"] = () =>
        {
            Now += Stage.Deadline;
            Write.OnDeadline();
        },
        ["arrival"] = () => Queue("condition", new DeleteEntity(Stage.Key, default, default)),
        ["last-gives-up"] = () => _transcript.Add(Queues.Withdraw(_lastQueued!) ? "withdrawn" : "too late"),
        ["taken"] = () => Queues.TakeIncrements(_turn!, Now),
        ["served"] = () => Write.OnReply(new Added(7, null, 2, 3)),
        ["handled"] = () => _isPromiseHandled = true,
        ["last-second"] = () => Now = Stage.Deadline - TimeSpan.FromSeconds(1),
        ["slow"] = () => Now += TimeSpan.FromMilliseconds(300),
        ["contended"] = () => IsContended = true,
        ["unlikely"] = () => _isUnlikely = true,
        ["no-memory"] = () => _lacksMemory = true,
        ["cut-off"] = () => _isCutOff = true,
        ["apart"] = () => _clock.IsCompared = false,
        ["step"] = () => _clock.IsInDoubt = true,
        ["checked"] = () => _clock.IsInDoubt = false,
        ["checked-meanwhile"] = () => _clock.AfterLatestTime = () => _clock.IsInDoubt = false,
        ["jump"] = () => _clock.TimeLeft = TimeSpan.FromSeconds(5),
        ["later"] = () => _clock.HeardAhead = 1000,
        ["expiry"] = () => _clock.Observe(V(15)),
        ["bad-clock"] = () => _clock.IsHindered = true,
    };

    /// <returns>What the write has done, with its hints if it is done.</returns>
    public string Play(string events)
    {
        Write.Start();
        foreach (var name in events.Split(' ', StringSplitOptions.RemoveEmptyEntries))
        {
            if (name.Split(':') is [var replicas, var reply])
                Reply(replicas, Replies[reply]);
            else if (long.TryParse(name, CultureInfo.InvariantCulture, out var by))
                Queue(name, Add(by));
            else
                Events[name]();
        }

        if (Write.Stage == ConditionalStage.Done)
            Write.End();
        return _transcript.ToString();
    }

    public LocalCopy FindCopy() => _isCold ? LocalCopy.OnDisk : new(_isUnlikely ? Value(3) : Copy, IsInStep: true);

    public bool IsPromiseHandled(Version ballot) => _isPromiseHandled;

    public void Abandon(Version ballot) => Abandoned = ballot;

    public string? WhyDown(RingMember member) => _isCutOff ? "is down" : null;

    public bool TryCharge(Entry? stored) => !_lacksMemory;

    public void Hint(Entry entry, PreferenceList owners, IEnumerable<int> missed) =>
        _transcript.Add($"hint {entry.Version.Milliseconds} {Transcript.Letters(missed)}");

    public void CountBallot() => Ballots++;

    public void CountConflict() => _transcript.Add("conflict");

    public void RaiseLevel() => _transcript.Add("raise level");

    public Turn? EnterQueue()
    {
        Queues.Leave(Queues.Enter(Request, _until, _ => { }), last: null);
        return _turn = Queues.Enter(Request, _until, _ => { });
    }

    public void LeaveQueue()
    {
        if (_turn is not null)
            Queues.Leave(_turn, Write.Observation);
    }

    public void ExtendDeadline(TimeSpan until) => _until = until > _until ? until : _until;

    public bool TryAwaitLaterDeadline() => _until > Now;

    public void LoadCopy() => _transcript.Add("load");

    public void Read() => _transcript.Add("read");

    public void AskAll(Ballot ballot, int round, ReplicaRequest request)
    {
        _rounds.Add(round);
        Sent = (request as WriteReplica)?.Entry ?? Sent;
        _transcript.Add(request is WriteReplica write
            ? write.IsWriteBack ? "lift" : "write"
            : $"prepare {ballot.Quorum.Ballot.Milliseconds}");
    }

    public void AwaitPermit() => _transcript.Add("prepared");

    public void WithdrawPermit() => Permit = Permit.Withdrawn;

    public void SetAlarm(TimeSpan pause) => _alarm = Now + pause;

    public void ClearAlarm() => _alarm = null;

    public void Answer(ClientReply reply) => _transcript.Add(reply);

    /// <summary>Queued requests wait until the second <c>deadline</c>.</summary>
    private void Queue(string name, ClientRequest request) => _lastQueued = Queues.Enter(
        request, 2 * Stage.Deadline,
        told => _transcript.Add($"{name} {(told is YourReply own ? Transcript.Describe(own.Reply) : "is next")}"));

    private void RingAlarm()
    {
        Now = Assert.NotNull(_alarm);
        _alarm = null;
        var before = Permit;
        Write.OnAlarm();
        if (Permit != before)
            Write.OnPermit();
    }

    private void Decide(Permit permit)
    {
        Permit = permit;
        Write.OnPermit();
    }

    private void Reply(string replicas, ReplicaReply reply)
    {
        var round = char.IsUpper(replicas[0]) ? _rounds[0] : _rounds[^1];
        foreach (var replica in replicas)
            Write.OnAnswer(new ReplicaAnswer(round, char.ToLowerInvariant(replica) - 'a', reply));
    }
}
