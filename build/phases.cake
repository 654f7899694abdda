// Times the steps of a run, some of which overlap.
sealed class Phases
{
    private readonly System.Diagnostics.Stopwatch _run = System.Diagnostics.Stopwatch.StartNew();
    private readonly List<(string Name, TimeSpan Start, TimeSpan Length)> _ended = [];

    public TimeSpan Time(string name, Action step)
    {
        var start = _run.Elapsed;
        step();
        var length = _run.Elapsed - start;
        lock (_ended)
            _ended.Add((name, start, length));
        return length;
    }

    public void Print()
    {
        Console.WriteLine("\n start   took  phase (minutes:seconds)");
        foreach (var (name, start, length) in _ended.OrderBy(phase => phase.Start))
            Console.WriteLine($"{Clock(start)} {Clock(length)}  {name}");
        Console.WriteLine($"{Clock(TimeSpan.Zero)} {Clock(_run.Elapsed)}  all");
    }

    public static string Clock(TimeSpan time) => $"{(int)time.TotalMinutes,3}:{time.Seconds:00}";
}
