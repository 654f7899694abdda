using Akka.Configuration;
using Akka.Configuration.Hocon;
using KvNode.Settings.Hocon;
using KvPlatform.Text;

namespace KvNode.Settings;

/// <summary>Reads typed values and collects their errors, so that all are reported at once.</summary>
internal sealed class SettingsReader(Config config)
{
    private readonly List<string> _faults = [];

    /// <summary>Reads reference.conf alone.</summary>
    public static SettingsReader Defaults => new(ConfigLayers.Reference);

    public void Fault(string message) => _faults.Add(message);

    /// <summary>Records an error, followed by the source location of the key's value.</summary>
    public void Fault(string path, string message) => Fault(message + Origin.Of(config.GetValue(path)));

    /// <exception cref="SettingsException">There was a fault.</exception>
    public void ThrowIfFaulty()
    {
        if (_faults.Count > 0)
            throw new SettingsException(string.Join('\n', _faults));
    }

    public string Text(string path) => TypedText.Meant(RawText(path));

    /// <summary>The path of a folder.</summary>
    public string Folder(string path) => TypedText.Folder(RawText(path));

    public bool Switch(string path) => Read(path, "on or off", Quantity.Switch, false);

    public int Number(string path, int min, int max) =>
        Within(path, Read(path, "a whole number", value => value.GetInt(), min), min, max);

    public double Number(string path, double min, double max) =>
        Within(path, Read(path, "a number", Quantity.Fraction, min), min, max);

    /// <param name="max">A day, unless given.</param>
    public TimeSpan Duration(string path, TimeSpan min, TimeSpan? max = null) =>
        Within(path, Read(path, DurationAt(path), Quantity.Duration, min), min, max ?? TimeSpan.FromDays(1));

    /// <summary>Null when the value is <paramref name="word"/>.</summary>
    public TimeSpan? DurationOr(string word, string path, TimeSpan min, TimeSpan? max = null) =>
        IsWord(word, path) ? null : Duration(path, min, max);

    /// <summary>Null when the value is <paramref name="word"/>.</summary>
    public int? NumberOr(string word, string path, int min, int max) =>
        IsWord(word, path) ? null : Number(path, min, max);

    /// <summary>Null when the value is <paramref name="word"/>.</summary>
    public double? NumberOr(string word, string path, double min, double max) =>
        IsWord(word, path) ? null : Number(path, min, max);

    /// <summary>In bytes.</summary>
    public int Size(string path, int min, int max) =>
        (int)LargeSize(path, min, max);

    /// <summary>In bytes; null when the value is <paramref name="word"/>.</summary>
    public int? SizeOr(string word, string path, int min, int max) =>
        IsWord(word, path) ? null : Size(path, min, max);

    /// <summary>In bytes, also for 2 GiB and more.</summary>
    public long LargeSize(string path, long min, long max) =>
        Within(path, Read(path, "a size such as 128KiB", Quantity.Size, min), min, max);

    public T Choice<T>(string path, params (string Word, T Value)[] choices)
    {
        var text = Text(path);
        foreach (var (word, value) in choices)
        {
            if (text.Equals(word, StringComparison.OrdinalIgnoreCase))
                return value;
        }

        var words = string.Join(" or ", choices.Select(choice => choice.Word));
        Fault(path, $"{path} = {text}: must be {words}");
        return choices[0].Value;
    }

    /// <summary>A list, or one text with commas.</summary>
    public IReadOnlyList<string> List(string path)
    {
        if (config.GetValue(path) is not { } value || value.IsString())
            return Text(path).Split(',', StringSplitOptions.TrimEntries | StringSplitOptions.RemoveEmptyEntries);
        var list = value.GetArray().Select(element => element.GetString()?.Trim()).OfType<string>().ToList();
        if (value.IsObject() || list.Count < value.GetArray().Count)
            Fault(path, $"{path} must be a list of strings");
        return list;
    }

    public bool IsWord(string word, string path) =>
        config.GetValue(path) is { } value && value.IsString()
        && word.Equals(value.GetString(), StringComparison.OrdinalIgnoreCase);

    private string RawText(string path) => Read(path, "a string", value => value.GetString(), "") ?? "";

    private T Within<T>(string path, T value, T min, T max)
        where T : IComparable<T>
    {
        if (value.CompareTo(min) >= 0 && value.CompareTo(max) <= 0)
            return value;
        Fault(path, $"{path} = {value}: must be {min} to {max}");
        return min;
    }

    private string DurationAt(string path) =>
        IsWord("infinite", path) ? "a finite duration" : "a duration such as 10s";

    private T Read<T>(string path, string wanted, Func<HoconValue, T> read, T otherwise)
    {
        if (config.GetValue(path) is not { } value)
            return otherwise;
        try
        {
            // Null is an empty text, but no number, duration or switch.
            if (value.IsString() && (value.GetString() is not null || otherwise is string))
                return read(value);
        }
        catch (Exception e) when (e is FormatException or NotSupportedException or OverflowException)
        {
            // Reported below, with the key and the value.
        }

        Fault(path, $"{path}: '{(value.IsString() ? value.GetString() ?? "null" : value)}' is not {wanted}");
        return otherwise;
    }
}
