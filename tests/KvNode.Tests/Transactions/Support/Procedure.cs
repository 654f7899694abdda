using System.Runtime.ExceptionServices;
using KvNode.Transactions.Rules;

namespace KvNode.Tests.Transactions;

/// <summary>
/// A request or a chore that moves only while a test tells it to, on the test's thread. So to stall or kill its node,
/// just leave it alone. <see cref="RegisterHost"/> has the names of its steps.
/// </summary>
internal sealed class Procedure : SynchronizationContext
{
    /// <summary>The reason that a failed step gives.</summary>
    public const string Fault = "b:1: is down";

    private const int MaxSteps = 5_000;

    private readonly Queue<(SendOrPostCallback Callback, object? State)> _posted = new();
    private readonly List<Step> _pending = [];
    private readonly RegisterRing _ring;
    private Task _task = Task.CompletedTask;

    /// <param name="run">Gets its host, and whom to answer.</param>
    public Procedure(RegisterNode node, Func<IProcedureHost, Action<ClientReply>, Task> run)
    {
        _ring = node.Ring;
        Resume(() => _task = run(new RegisterHost(node, this), Answer));
    }

    /// <summary>Null until the client is answered.</summary>
    public ClientReply? Reply { get; private set; }

    /// <summary>The names of the steps that have ended.</summary>
    public List<string> Taken { get; } = [];

    public bool HasEnded => NextBut(held: null) is null;

    public static NotEnoughReplicas Failure(bool isUnknown) => new(2, 1, 3, isUnknown, Fault);

    /// <summary>Does all that it can without this step.</summary>
    public Procedure Before(string name)
    {
        while (NextBut(name) is { } step)
            End(step, step.Effect());
        Assert.Contains(name, _pending.Select(one => one.Name));
        return this;
    }

    /// <summary>Does all that it can without this step, and then the step.</summary>
    public Procedure After(string name) => End(name, step => step.Effect());

    /// <summary>Like <see cref="After"/>, but something else happens before the step's answer arrives.</summary>
    public Procedure AnswerLate(string name, Action meanwhile) => End(name, step =>
    {
        var answer = step.Effect();
        meanwhile();
        return answer;
    });

    public Procedure Fail(string name) => End(name, _ => Failure(isUnknown: false));

    /// <summary>Fails a step ahead of the others that are under way.</summary>
    public Procedure FailFirst(string name)
    {
        End(_pending.First(one => one.Name == name), Failure(isUnknown: false));
        return this;
    }

    public Procedure LeaveUnknown(string name, bool isApplied) => End(name, step => Unknown(step, isApplied));

    /// <summary>Lets time pass, in which pauses end, but no other step does.</summary>
    public Procedure Stall(TimeSpan time)
    {
        var until = _ring.Now + time;
        while (_pending.Where(step => step.Due <= until).MinBy(step => step.Due) is { } pause)
            End(pause, pause.Effect());
        _ring.Now = until;
        return this;
    }

    public Procedure UntilAnswer()
    {
        while (Reply is null && NextBut(held: null) is { } step)
            End(step, step.Effect());
        return this;
    }

    /// <returns>Its reply, as <see cref="Texts"/> shows it.</returns>
    public string Finish()
    {
        while (NextBut(held: null) is { } step)
            End(step, step.Effect());
        Assert.True(_task.IsCompleted, "the procedure waits for something that is no step");
        return Texts.Of(Reply);
    }

    /// <summary>Takes any one step that is due.</summary>
    /// <param name="faults">The chance that it fails, in one of the three ways. With a third of that chance, a pause
    /// ends before the steps that are under way.</param>
    public void MoveOn(Random random, double faults)
    {
        var isSlow = random.NextDouble() < faults / 3;
        var ready = _pending.FindAll(one => (one.Due is not null) == isSlow);
        var step = ready.Count > 0 ? ready[random.Next(ready.Count)] : NextBut(held: null)!;
        if (random.NextDouble() >= faults)
            End(step, step.Effect());
        else
            End(step, random.Next(3) == 0 ? Failure(isUnknown: false) : Unknown(step, random.Next(2) == 0));
    }

    /// <param name="due">The end of a pause; null for other steps, which take no time.</param>
    /// <returns>The result of the effect, or a <see cref="NotEnoughReplicas"/>.</returns>
    public Task<object> Queue(string name, Func<object> effect, TimeSpan? due = null)
    {
        _pending.Add(new Step(name, effect, due, new TaskCompletionSource<object>()));
        return _pending[^1].Result.Task;
    }

    public override void Post(SendOrPostCallback d, object? state) => _posted.Enqueue((d, state));

    private static NotEnoughReplicas Unknown(Step step, bool isApplied)
    {
        if (isApplied)
            step.Effect();
        return Failure(isUnknown: true);
    }

    /// <summary>Time passes only if nothing else can end the wait.</summary>
    private Step? NextBut(string? held) => _pending.Find(step => step.Due is null && step.Name != held)
        ?? (_task.IsCompleted || _pending.Exists(step => step.Name == held) ? null : _pending.MinBy(step => step.Due));

    private Procedure End(string name, Func<Step, object> result)
    {
        Before(name);
        var step = _pending.First(one => one.Name == name);
        End(step, result(step));
        return this;
    }

    private void End(Step step, object result)
    {
        Assert.True(Taken.Count < MaxSteps, $"the procedure does not end, and is at '{step.Name}'");
        Taken.Add(step.Name);
        _pending.Remove(step);
        Resume(() => step.Result.SetResult(result));
    }

    private void Resume(Action action)
    {
        var outer = Current;
        SetSynchronizationContext(this);
        try
        {
            action();
            while (_posted.TryDequeue(out var posted))
                posted.Callback(posted.State);
        }
        finally
        {
            SetSynchronizationContext(outer);
        }

        if (_task.Exception?.InnerException is { } failure)
            ExceptionDispatchInfo.Throw(failure);
    }

    private void Answer(ClientReply reply)
    {
        Assert.Null(Reply);
        Reply = reply;
    }

    private sealed record Step(string Name, Func<object> Effect, TimeSpan? Due, TaskCompletionSource<object> Result);
}
