namespace KvCoordination.Tests.Support;

/// <summary>The starts and ends of an actor that must never run twice, in the order in which they happened.</summary>
internal sealed class Runs
{
    /// <summary>Makes the actor stop, but only after a while, as one that has work to finish.</summary>
    public const string Finish = "finish";

    private readonly List<Step> _steps = [];

    public IReadOnlyList<Step> Steps
    {
        get
        {
            lock (_steps)
                return [.. _steps];
        }
    }

    /// <param name="token">Gives the fencing token to the starting actor.</param>
    public Props Of(string side, Func<IActorContext, ulong?> token) =>
        Props.Create(() => new Worker(this, side, token));

    public Task UntilRunningOn(string side) =>
        Eventually.Holds(() => Steps is [.., { IsStart: true } last] && last.Side == side, $"the actor runs on {side}");

    public void AssertNeverTwice()
    {
        var steps = Steps;
        Assert.True(steps.Index().All(step => step.Item.IsStart == (step.Index % 2 == 0)), string.Join('\n', steps));
        var tokens = steps.Where(step => step.IsStart).Select(step => step.Token).ToList();
        Assert.DoesNotContain(null, tokens);
        Assert.Equal(tokens.Distinct().Order(), tokens);
    }

    private void Add(Step step)
    {
        lock (_steps)
            _steps.Add(step);
    }

    public sealed record Step(string Side, bool IsStart, ulong? Token = null);

    private sealed class Worker(Runs runs, string side, Func<IActorContext, ulong?> token)
        : UntypedActor, IWithTimers
    {
        public ITimerScheduler Timers { get; set; } = null!;

        protected override void PreStart() => runs.Add(new(side, IsStart: true, token(Context)));

        protected override void PostStop() => runs.Add(new(side, IsStart: false));

        protected override void OnReceive(object message)
        {
            if (message is Finish)
                Timers.StartSingleTimer(Finish, PoisonPill.Instance, TimeSpan.FromMilliseconds(300));
            else
                Sender.Tell(side);
        }
    }
}
