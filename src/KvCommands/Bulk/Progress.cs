namespace KvCommands.Bulk;

/// <summary>What a bulk command says on standard error: notes, and on a terminal a bar below them.</summary>
internal sealed class Progress(TextWriter errors, bool isTerminal, TimeProvider time) : IDisposable
{
    private const int Width = 20;

    private static readonly TimeSpan Interval = TimeSpan.FromMilliseconds(100);

    private readonly Lock _lock = new();
    private long _start = time.GetTimestamp();
    private string _label = "";
    private long? _drawnAt;
    private int _drawnLength;
    private int _frames;

    public static string Entries(long count) => count == 1 ? "1 entry" : $"{count:N0} entries";

    /// <summary>Starts a new bar, for a command that passes over its entries more than once.</summary>
    public void Begin(string step) => (_label, _start, _drawnAt) = ($"{step} ", time.GetTimestamp(), null);

    /// <param name="share">From 0 to 1; null if the total is unknown, for which a mark moves to and fro.</param>
    public void Show(long entries, double? share)
    {
        if (!isTerminal || (_drawnAt is { } last && time.GetElapsedTime(last) < Interval))
            return;
        _drawnAt = time.GetTimestamp();
        var bar = share is { } part
            ? $"[{new string('#', (int)(Math.Min(part, 1) * Width)),-Width}] {Math.Min(part, 1) * 100,3:F0}%"
            : $"[{new string(' ', Math.Abs((_frames++ % (2 * (Width - 3))) - (Width - 3))) + "<=>",-Width}]";
        var rate = entries / Math.Max(time.GetElapsedTime(_start).TotalSeconds, Interval.TotalSeconds);
        var line = $"{_label}{bar} {Entries(entries)}, {rate:N0}/s";
        lock (_lock)
        {
            errors.Write($"\r{line.PadRight(_drawnLength)}");
            _drawnLength = line.Length;
        }
    }

    /// <summary>Says nothing for null. A warning begins alike in all commands.</summary>
    public void Warn(string? warning)
    {
        if (warning is not null)
            Note($"{DataCommand.ProgramName}: Warning: {warning}");
    }

    public void Note(string message)
    {
        lock (_lock)
        {
            Erase();
            errors.WriteLine(Escaping.Message(message));
        }
    }

    /// <summary>Removes the bar, so that standard output can have the line.</summary>
    public void Clear()
    {
        lock (_lock)
            Erase();
    }

    public void Dispose() => Clear();

    private void Erase()
    {
        if (_drawnLength > 0)
            errors.Write($"\r{new string(' ', _drawnLength)}\r");
        _drawnLength = 0;
    }
}
