using KvMessages;
using KvNode.Requests;
using static KvNode.Tests.Ballots.BallotSamples;

namespace KvNode.Tests.Requests;

/// <summary>
/// Plays events to a <see cref="PlainWrite"/>. <c>b:ok</c> is the second replica's answer to the latest round, and
/// <c>B:ok</c> its answer to the first.
/// </summary>
internal sealed class WriteScript : IWriteHost
{
    private static readonly Dictionary<string, ReplicaReply> Replies = new()
    {
        ["ok"] = new Journaled(V(10)),
        ["newer"] = new Superseded(V(20)) { IsOverwritten = true },
        ["shown"] = new Superseded(V(20), MayHaveBeenShown: true),
        ["promised"] = new Superseded(V(20), MayHaveBeenShown: true) { IsPromised = true },
        ["far"] = new Superseded(V(500)),
        ["failed"] = new ReplicaFailed("disk full"),
        ["down"] = new NotAsked("is down"),
        ["moved"] = NotAsked.Moved,
    };

    private readonly Transcript _transcript = new();
    private int _round;

    public CountingClock Clock { get; } = new();

    public ClientRequest Request =>
        new PutEntity(Stage.Key, Quorum, Stage.Deadline, new byte[1], null) { Window = Window, NotAfter = NotAfter };

    public StampWindow? Window { get; init; }

    public long? NotAfter { get; init; }

    public Quorum Quorum { get; init; } = new(2, 3);

    public ulong RingVersion { get; private set; }

    public TimeSpan RetryAfter => Stage.Deadline;

    public bool AsksForVersion { get; init; }

    public bool HasQuorum { get; init; } = true;

    public bool SuitsBallot { get; init; } = true;

    public bool IsMoving { get; init; }

    public ReplicaRequest? LastSent { get; private set; }

    public WriteStage Reached { get; private set; }

    /// <returns>What the write has done, with its hints if it is done.</returns>
    public string Play(string events)
    {
        var write = new PlainWrite(this, Clock);
        write.Start();
        foreach (var name in events.Split(' ', StringSplitOptions.RemoveEmptyEntries))
        {
            if (name == "deadline")
                write.OnDeadline();
            else if (name == "alarm")
                write.OnAlarm();
            else if (name is "step" or "checked")
                Clock.IsInDoubt = name == "step";
            else if (name == "later")
                Clock.HeardAhead = 1000;
            else if (name.StartsWith("probe:", StringComparison.Ordinal))
                write.OnProbed(int.TryParse(name[6..], provider: null, out var newest) ? V(newest) : null);
            else
                write.OnAnswer(AnswerOf(name[0], Replies[name[2..]]));
        }

        Reached = write.Stage;
        if (Reached == WriteStage.Done)
            write.End();
        return _transcript.ToString();
    }

    public string NameOf(int replica) => Transcript.Letters([replica]);

    public void Renew() => RingVersion++;

    public void HintMissed(Entry entry, IReadOnlyList<int> replicas) =>
        _transcript.Add($"hint {entry.Version.Milliseconds} {Transcript.Letters(replicas)}");

    public void HintNewOwners(Entry entry) => _transcript.Add("hint new owners");

    public TimeSpan StartDeadline() => Stage.Deadline;

    public void Probe(TimeSpan until) => _transcript.Add("probe");

    public void SetAlarm(TimeSpan pause) => _transcript.Add("wait");

    public void Ask(int round, int replica, ReplicaRequest request)
    {
        Assert.Equal((RingVersion, Stage.Deadline), (request.Ring, request.Deadline));
        if (!ReferenceEquals(request, LastSent))
        {
            _transcript.Add(request is WriteReplica write
                ? $"{(write.MustHold ? "hold" : "write")} {write.Entry.Version.Milliseconds} "
                : $"replace {((ReplaceReplica)request).Entry.Version.Milliseconds} ");
        }

        _transcript.AddReceiver(replica);
        _round = round;
        LastSent = request;
    }

    public void Answer(ClientReply reply) => _transcript.Add(reply);

    public void FinishByBallot(Version version, bool isTraceable, TimeSpan until) =>
        _transcript.Add($"ballot {version.Milliseconds}{(isTraceable ? "" : " untraceable")}");

    private ReplicaAnswer AnswerOf(char replica, ReplicaReply reply) =>
        new(char.IsUpper(replica) ? 1 : _round, char.ToLowerInvariant(replica) - 'a', reply);
}
