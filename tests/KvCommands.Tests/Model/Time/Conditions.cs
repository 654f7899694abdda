namespace KvCommands.Tests.Model.Time;

/// <summary>How the calls to a ring or a store fare at present.</summary>
/// <param name="latency">The seconds that most calls stay below, each way.</param>
internal sealed class Conditions(double latency)
{
    /// <summary>The share of the calls that go wrong.</summary>
    public double FaultRate { get; set; }

    public bool IsDown { get; set; }

    public TimeSpan Lag(Dice call) => call.Chance(FaultRate) ? call.Seconds(1, 4) : call.Seconds(0.001, latency);

    public Fate FateOf(Dice call) =>
        IsDown ? Fate.Refused
        : call.Chance(FaultRate) ? call.Pick(Fate.Refused, Fate.AnswerLost, Fate.Late)
        : Fate.Served;
}

internal enum Fate
{
    Served,
    Refused,

    /// <summary>It takes effect, but the caller sees a failure.</summary>
    AnswerLost,

    /// <summary>It takes effect after the caller has given up.</summary>
    Late,
}
