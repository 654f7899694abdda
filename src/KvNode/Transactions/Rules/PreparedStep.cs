using KvNode.Ballots;

namespace KvNode.Transactions.Rules;

/// <summary>
/// A step whose ballot has begun as an <see cref="EarlyPrepare"/>. That ballot holds the key's turn, and its promises
/// keep other writes waiting. So run or release the step within about a round trip, and on every exit.
/// </summary>
internal sealed class PreparedStep
{
    private readonly EarlyPrepare _prepare;
    private readonly Task<ClientReply> _reply;

    /// <summary>How the ballot has ended by itself, before it had its permit.</summary>
    private ClientReply? _earlyReply;

    private bool _isAwaited;

    /// <param name="step">An amendment, or a put on condition of a tag.</param>
    public PreparedStep(Registers registers, ClientRequest step)
    {
        _prepare = new EarlyPrepare(registers.AsStep(step));
        _reply = AwaitAsync(registers.RunAsync(new EarlyRequest(_prepare)));
    }

    /// <summary>Whether the step would need a new ballot.</summary>
    public bool IsSpent => _prepare.Permit != Permit.Pending && !IsRefused;

    /// <summary>A tag that is gone never comes back, whereas any other failure may be over by now.</summary>
    private bool IsRefused => _earlyReply is ConditionFailed;

    /// <summary>Keeps the ballot from pausing: it is released if its promises come before the step is due.</summary>
    public async Task ReleaseIfEarlyAsync()
    {
        await _prepare.Ready;
        if (!_isAwaited)
            Release();
    }

    /// <summary>For a step that is due, and not spent. Run it right afterwards.</summary>
    /// <returns>Whether the step now needs only one more round trip.</returns>
    /// <exception cref="StepFailedException">The ballot has found no majority.</exception>
    public async Task<bool> AwaitPromisesAsync()
    {
        _isAwaited = true;
        await _prepare.Ready;
        return _earlyReply is NotEnoughReplicas failure
            ? throw new StepFailedException(failure)
            : _prepare.Permit == Permit.Pending;
    }

    /// <summary>Lets the ballot write.</summary>
    /// <param name="complete">The step with another value; null = it stays as it was prepared.</param>
    /// <returns>Null if the step is spent.</returns>
    public Task<ClientReply>? TryRun(ClientRequest? complete = null) =>
        IsRefused || _prepare.TryGrant(complete ?? _prepare.Step) ? _reply : null;

    /// <summary>Does nothing once the step runs.</summary>
    public void Release() => _prepare.Withdraw();

    private async Task<ClientReply> AwaitAsync(Task<ClientReply> running)
    {
        var reply = await running;
        if (_prepare.Permit == Permit.Pending)
            _earlyReply = reply;
        Release();
        return reply;
    }
}
