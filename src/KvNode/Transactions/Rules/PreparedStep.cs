using KvNode.Ballots;

namespace KvNode.Transactions.Rules;

/// <summary>
/// A step whose ballot has begun as an <see cref="EarlyPrepare"/>. That ballot holds the key's turn, and its promises
/// keep other writes waiting. So run or release the step within about a round trip, and release it on every exit.
/// </summary>
internal sealed class PreparedStep
{
    private readonly Registers _registers;
    private readonly EarlyPrepare _prepare;
    private readonly Task<ClientReply> _reply;

    /// <summary>What the ballot has found out without a permit: it lacks a majority, or the tag is gone.</summary>
    private ClientReply? _failure;

    /// <param name="step">An amendment, or a put on condition of a tag. A tag that is gone never comes back.</param>
    public PreparedStep(Registers registers, ClientRequest step)
    {
        _registers = registers;
        _prepare = new EarlyPrepare(registers.AsStep(step));
        _reply = AwaitAsync(registers.RunAsync(new EarlyRequest(_prepare)));
    }

    /// <inheritdoc cref="EarlyPrepare.Ready"/>
    public Task Ready => _prepare.Ready;

    /// <summary>Whether the step now needs only one more round trip.</summary>
    public bool IsPrepared => Ready.IsCompleted && _prepare.Permit == Permit.Pending;

    /// <summary>Lets the ballot write. If that has been released, or has stopped waiting, a new one runs.</summary>
    /// <inheritdoc cref="EarlyPrepare.TryGrant" path="/param"/>
    public Task<ClientReply> RunAsync(ClientRequest complete)
    {
        if (_failure is not null)
            return Task.FromResult(_failure);
        return _prepare.TryGrant(_registers.AsStep(complete)) ? _reply : _registers.RunAsync(complete);
    }

    /// <summary>Does nothing once the step runs.</summary>
    public void Release() => _prepare.Withdraw();

    private async Task<ClientReply> AwaitAsync(Task<ClientReply> running)
    {
        var reply = await running;
        if (_prepare.Permit == Permit.Pending && reply is ConditionFailed or NotEnoughReplicas)
            _failure = reply;
        Release();
        return reply;
    }
}
