namespace Pbm;

/// <summary>The lines that were typed before, also in former runs.</summary>
/// <param name="file">Where they are kept.</param>
internal sealed class History(string file)
{
    private const int Kept = 1000;

    private readonly List<string> _lines = Load(file);
    private int _at;

    public static string File { get; } =
        Path.Combine(Environment.GetFolderPath(Environment.SpecialFolder.UserProfile), ".pbm_history");

    /// <summary>Moves past the newest line, ready for new input.</summary>
    public void Begin() => _at = _lines.Count;

    /// <summary>The previous line; null at the oldest.</summary>
    public string? Back() => _at > 0 ? _lines[--_at] : null;

    /// <summary>The next line; empty after the newest.</summary>
    public string Forward() => _at < _lines.Count && ++_at < _lines.Count ? _lines[_at] : "";

    public void Add(string line)
    {
        if (line.Length == 0 || (_lines.Count > 0 && _lines[^1] == line))
            return;
        _lines.Add(line);
        try
        {
            System.IO.File.WriteAllLines(file, _lines.TakeLast(Kept));
        }
        catch (Exception error) when (error is IOException or UnauthorizedAccessException)
        {
            // The file is not writable, so the history lasts for this run only.
        }
    }

    private static List<string> Load(string file)
    {
        try
        {
            return [.. System.IO.File.ReadLines(file)];
        }
        catch (Exception error) when (error is IOException or UnauthorizedAccessException)
        {
            return [];
        }
    }
}
