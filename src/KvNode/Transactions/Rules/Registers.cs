using KvNode.Ballots;

namespace KvNode.Transactions.Rules;

/// <summary>
/// Runs a procedure's steps under one deadline. Each step treats its key as a linearizable register, and returns an
/// intent without resolving it. A step that cannot succeed throws <see cref="StepFailedException"/>.
/// </summary>
/// <param name="until">The deadline, by the host's clock.</param>
internal sealed class Registers(IProcedureHost host, TimeSpan until)
{
    private static readonly TimeSpan ShortestCleanup = TimeSpan.FromSeconds(10);

    /// <summary>The bytes of each large value that the procedure may still hold.</summary>
    private Dictionary<Key, int>? _held;

    public IProcedureHost Host => host;

    /// <summary>Rounded down to whole milliseconds, since error messages quote it.</summary>
    /// <exception cref="StepFailedException">None is left.</exception>
    public TimeSpan TimeLeft => (long)(until - host.Now).TotalMilliseconds is var left and > 0
        ? TimeSpan.FromMilliseconds(left)
        : throw Failure("the timeout has passed");

    /// <summary>
    /// For steps that no client waits for. They get at least 10 s, so that a request with a short timeout does not
    /// leave its intents for others to remove.
    /// </summary>
    public static Registers ForCleanup(IProcedureHost host, TimeSpan timeout = default) =>
        new(host, host.Now + (timeout > ShortestCleanup ? timeout : ShortestCleanup));

    /// <summary>For steps of the same procedure that have another deadline.</summary>
    public Registers Until(TimeSpan deadline) => new(host, deadline) { _held = _held ??= [] };

    public async Task<Entry?> ReadAsync(Key key) => ChargedEntry(await RunAsync(new GetEntity(key, default, default)));

    /// <summary>Other callers may share the read, but it always begins after this call.</summary>
    public async Task<ViewList> ReadViewsAsync() => ViewList.In(ChargedEntry(await host.ReadViewsAsync(TimeLeft)));

    /// <inheritdoc cref="AmendEntity"/>
    /// <returns>What a majority holds.</returns>
    public async Task<Entry> AmendAsync(Key key, Func<Entry, Entry> change) =>
        ChargedEntry(await RunAsync(new AmendEntity(key, change)))!;

    /// <summary>
    /// Settles the key's intent. Unlike <see cref="AmendAsync"/> it reserves no memory for the result, so that a commit
    /// does not fail for lack of memory.
    /// </summary>
    /// <param name="prepared">From <see cref="PrepareSettling"/>, for the same key and outcome.</param>
    public async Task SettleAsync(Key key, Outcome outcome, PreparedStep? prepared = null) =>
        Expect(await RunAsync(new AmendEntity(key, outcome.Settle), prepared));

    /// <param name="outcome">It need not be decided yet.</param>
    public PreparedStep PrepareSettling(Key key, Outcome outcome) => new(this, new AmendEntity(key, outcome.Settle));

    /// <summary>The same for a caller that does not rely on it. The task never fails.</summary>
    public Task TrySettleAsync(Key key, Outcome outcome) =>
        RunAsync(new AmendEntity(key, outcome.Settle) { IsOptional = true });

    /// <summary>
    /// For an intent that a majority has held, and that may be gone by now. A quorum read proves that without a ballot,
    /// which would write the whole value again.
    /// </summary>
    /// <returns>The key's entry if the read has sufficed.</returns>
    public async Task<Entry?> SettleUnlessGoneAsync(Key key, Outcome outcome)
    {
        if (await RunAsync(new GetEntity(key, default, default)) is Stored read && !outcome.Decides(read.Entry))
            return read.Entry;
        await SettleAsync(key, outcome);
        return null;
    }

    /// <param name="prepared">From <see cref="PrepareWrite"/>, for the same key and condition.</param>
    /// <returns><see cref="Written"/>, <see cref="ConditionFailed"/>, or a failure with an unknown outcome.</returns>
    public async Task<ClientReply> WriteAsync(
        Key key, Condition condition, ReadOnlyMemory<byte> value, PreparedStep? prepared = null)
    {
        Charge(key, value.Length);
        var reply = await RunAsync(PutOf(key, condition, value), prepared);
        return reply is Written or ConditionFailed or NotEnoughReplicas { OutcomeUnknown: true }
            ? reply
            : throw new StepFailedException(reply);
    }

    public PreparedStep PrepareWrite(Key key, Version tag) => new(this, PutOf(key, Condition.Match(tag), default));

    /// <summary>Runs any request as a step, and returns any reply.</summary>
    public Task<ClientReply> RunAsync(ClientRequest request) => host.RunAsync(AsStep(request));

    public ClientRequest AsStep(ClientRequest request) =>
        request with { Quorum = host.Quorum, Given = default(Quorum), Timeout = TimeLeft, IsStep = true };

    public StepFailedException Failure(string reason) =>
        new(new NotEnoughReplicas(host.Quorum.Ack, 0, host.Quorum.From, OutcomeUnknown: false, reason));

    private static Stored Expect(ClientReply reply) => reply as Stored ?? throw new StepFailedException(reply);

    private static PutEntity PutOf(Key key, Condition condition, ReadOnlyMemory<byte> value) =>
        new(key, default, default, value, null) { Condition = condition };

    private Task<ClientReply> RunAsync(ClientRequest request, PreparedStep? prepared)
    {
        var step = AsStep(request);
        return prepared?.TryRun(step) ?? host.RunAsync(step);
    }

    private Entry? ChargedEntry(ClientReply reply)
    {
        var entry = Expect(reply).Entry;
        if (entry is not null)
            Charge(entry.Key, entry.Value.Length);
        return entry;
    }

    private void Charge(Key key, int bytes)
    {
        if (bytes <= host.SmallValue)
            return;
        (_held ??= [])[key] = bytes;
        if (host.Charge(_held.Values.Sum(held => (long)held)) is not { } refusal)
            return;
        // The value is dropped, and must not count against the other transactions of a group.
        _held.Remove(key);
        throw new StepFailedException(refusal);
    }
}
