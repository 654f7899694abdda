namespace KvBench.Grid;

/// <summary>The conditions under which a client makes its calls.</summary>
/// <param name="Bytes">Of each value.</param>
internal sealed record Cell(Call Call, int Bytes, Pace Pace, int RoundTripMs, Link Link, Answers Answers)
{
    public const int Calls = 200;
    public const int NarrowBytesPerSecond = 1_000_000;

    public static readonly TimeSpan SteadyInterval = TimeSpan.FromMilliseconds(40);
    public static readonly TimeSpan Slowdown = TimeSpan.FromMilliseconds(600);

    /// <summary>They cover each pair of conditions. Most are puts or large values, where clients differ most.</summary>
    public static IReadOnlyList<Cell> All { get; } =
    [
        new(Call.Put, 100_000, Pace.Burst, 0, Link.Idle, Answers.Prompt),
        new(Call.Put, 100_000, Pace.Burst, 0, Link.Narrow, Answers.Prompt),
        new(Call.Put, 100_000, Pace.Burst, 300, Link.Narrow, Answers.Slowing),
        new(Call.Put, 100_000, Pace.Burst, 1300, Link.Idle, Answers.Prompt),
        new(Call.Put, 100_000, Pace.Burst, 1300, Link.Idle, Answers.Slowing),
        new(Call.Put, 100_000, Pace.Steady, 0, Link.Idle, Answers.Slowing),
        new(Call.Put, 100_000, Pace.Steady, 300, Link.Idle, Answers.Prompt),
        new(Call.Put, 100_000, Pace.Steady, 1300, Link.Narrow, Answers.Prompt),
        new(Call.Put, 2_000, Pace.Burst, 0, Link.Narrow, Answers.Slowing),
        new(Call.Put, 2_000, Pace.Burst, 300, Link.Idle, Answers.Prompt),
        new(Call.Put, 2_000, Pace.Burst, 1300, Link.Idle, Answers.Slowing),
        new(Call.Put, 2_000, Pace.Steady, 0, Link.Idle, Answers.Slowing),
        new(Call.Put, 2_000, Pace.Steady, 300, Link.Narrow, Answers.Slowing),
        new(Call.Put, 2_000, Pace.Steady, 1300, Link.Narrow, Answers.Prompt),
        new(Call.Put, 100, Pace.Burst, 0, Link.Idle, Answers.Prompt),
        new(Call.Put, 100, Pace.Burst, 300, Link.Narrow, Answers.Slowing),
        new(Call.Put, 100, Pace.Steady, 0, Link.Narrow, Answers.Slowing),
        new(Call.Put, 100, Pace.Steady, 1300, Link.Idle, Answers.Prompt),
        new(Call.Get, 100_000, Pace.Burst, 0, Link.Narrow, Answers.Prompt),
        new(Call.Get, 100_000, Pace.Burst, 300, Link.Idle, Answers.Slowing),
        new(Call.Get, 100_000, Pace.Burst, 1300, Link.Narrow, Answers.Slowing),
        new(Call.Get, 100_000, Pace.Steady, 300, Link.Narrow, Answers.Prompt),
        new(Call.Get, 100_000, Pace.Steady, 1300, Link.Idle, Answers.Prompt),
        new(Call.Get, 2_000, Pace.Burst, 0, Link.Idle, Answers.Prompt),
        new(Call.Get, 2_000, Pace.Burst, 1300, Link.Narrow, Answers.Prompt),
        new(Call.Get, 2_000, Pace.Steady, 300, Link.Idle, Answers.Slowing),
        new(Call.Get, 100, Pace.Burst, 0, Link.Narrow, Answers.Slowing),
        new(Call.Get, 100, Pace.Burst, 1300, Link.Idle, Answers.Slowing),
        new(Call.Get, 100, Pace.Steady, 0, Link.Idle, Answers.Prompt),
        new(Call.Get, 100, Pace.Steady, 300, Link.Narrow, Answers.Prompt),
    ];

    public string Name =>
        $"{Word(Call)} {(Bytes < 1000 ? $"{Bytes}B" : $"{Bytes / 1000}KB")} {Word(Pace)} {RoundTripMs}ms "
        + $"{Word(Link)} {Word(Answers)}";

    /// <summary>Nothing in it waits, so its time is CPU time.</summary>
    public bool IsCpuBound => this is { Pace: Pace.Burst, RoundTripMs: 0, Link: Link.Idle, Answers: Answers.Prompt };

    private static string Word(Enum value) => value.ToString().ToLowerInvariant();
}

internal enum Call
{
    Put,
    Get,
}

internal enum Pace
{
    Steady,
    Burst,
}

internal enum Link
{
    Idle,
    Narrow,
}

internal enum Answers
{
    Prompt,
    Slowing,
}
