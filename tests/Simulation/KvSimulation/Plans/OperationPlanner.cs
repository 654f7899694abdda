using KvHistory;

namespace KvSimulation.Plans;

/// <summary>Draws what the clients do: few hot keys and many cold ones, any node, quorums and sometimes less.</summary>
/// <param name="stream">Each planner draws from a stream of its own: others leave it as it is.</param>
/// <param name="firstNumber">And upwards.</param>
/// <param name="rate">Operations of a client in a second.</param>
internal class OperationPlanner(RunOptions options, string stream, int firstNumber, double rate)
{
    /// <summary>Conditional writes take the place of a part of the load, so that a run costs the same.</summary>
    public OperationPlanner(RunOptions options)
        : this(options, "operations", firstNumber: 0, options.Rate * ShareOf(options))
    {
    }

    protected SimulationRandom Chance { get; } = new(options.Seed, stream);

    protected RunOptions Options { get; } = options;

    public virtual IEnumerable<PlannedOperation> Plan()
    {
        var number = firstNumber;
        for (var client = 0; client < Options.Clients; client++)
        {
            for (var at = NextPause(); at < Options.Length; at += NextPause())
                yield return Draw(number++, InStep(at), client);
        }
    }

    private static double ShareOf(RunOptions run) =>
        run.HasTransactions ? 0.2 : run.HasIncrements ? 0.3 : run.HasConditions ? 0.5 : 1;

    private TimeSpan InStep(TimeSpan at) => at - new TimeSpan(at.Ticks % Options.Beat.Ticks);

    protected virtual PlannedOperation Draw(int number, TimeSpan at, int client)
    {
        var usesDefaults = Chance.Chance(Options.Members?.DefaultShare ?? 0);
        var quorum = DrawQuorum(usesDefaults);
        var timeout = Chance.Chance(0.2) ? Options.ShortTimeout : Options.Timeout;
        var leavesEarly = Chance.Chance(0.05);
        return new PlannedOperation(
            number,
            at,
            client,
            Chance.Next(Options.Machines),
            DrawKind(),
            DrawKey(),
            quorum,
            timeout,
            leavesEarly ? Chance.Between(TimeSpan.Zero, timeout) : timeout + TimeSpan.FromSeconds(1),
            Retries: Chance.Chance(0.5) ? 1 : 0)
        {
            UsesDefaults = usesDefaults,
        };
    }

    /// <summary>Exponential, as clients that know nothing of each other come.</summary>
    protected TimeSpan NextPause() => TimeSpan.FromSeconds(-Math.Log(1 - Chance.NextDouble()) / rate);

    /// <summary>The catch-up after a switch often takes only milliseconds, so some requests wait for one.</summary>
    protected string? DrawSwitch(double share) => Options.MayMove && Chance.Chance(share) ? CodeSteps.Switch : null;

    protected virtual OperationKind DrawKind() => Chance.Next(10) switch
    {
        0 when Options.Members is not null => OperationKind.Delete,
        < 4 => OperationKind.Put,
        < 5 => OperationKind.Delete,
        _ => OperationKind.Get,
    };

    protected virtual string DrawKey() => Chance.Chance(0.6)
        ? $"hot{Chance.Next(Options.HotKeys)}"
        : $"cold{Chance.Next(Options.ColdKeys)}";

    /// <summary>Always of the same replicas: others need not meet.</summary>
    private Quorum DrawQuorum(bool usesDefaults) => Chance.Next(20) switch
    {
        0 => new Quorum(1, Options.Copies),
        < 3 when !usesDefaults => new Quorum(Options.Copies, Options.Copies),
        _ => Quorum.Majority(Options.Copies),
    };
}
