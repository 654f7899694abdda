using Akka.Configuration;
using KvNode.Settings.Hocon;

namespace KvNode.Settings;

/// <summary>
/// Merges the configuration. In order of precedence: the command line, the environment (<see cref="Variables"/>), the
/// files (the last one wins), reference.conf. Read <see cref="SettingsReader"/> next.
/// </summary>
public static class ConfigLayers
{
    public static Config Reference { get; } =
        ConfigurationFactory.FromResource("KvNode.reference.conf", typeof(ConfigLayers).Assembly);

    private static Lazy<ConfigValue> Defaults { get; } = new(() => AkkaValues.FromAkka(Reference.Root));

    /// <param name="files">Paths of HOCON files.</param>
    /// <param name="assignments"><c>key=value</c>, in order; the value is HOCON, or a plain text.</param>
    /// <exception cref="SettingsException">A file cannot be read or parsed, or an assignment has no key.</exception>
    public static Config Load(IEnumerable<string> files, IEnumerable<string> assignments) =>
        Load(files, assignments, Environment.GetEnvironmentVariable);

    /// <param name="variable">The value of an environment variable; null when it is not set.</param>
    internal static Config Load(
        IEnumerable<string> files, IEnumerable<string> assignments, Func<string, string?> variable) =>
        Given(files, assignments, variable).WithFallback(Reference);

    /// <summary>Whether the user has set this key, even if only to its default.</summary>
    /// <inheritdoc cref="Load(IEnumerable{string}, IEnumerable{string})" path="/exception"/>
    internal static bool IsGiven(string key, IEnumerable<string> files, IEnumerable<string> assignments) =>
        Given(files, assignments, Environment.GetEnvironmentVariable).HasPath(key);

    /// <summary>A text as a quoted HOCON value.</summary>
    public static string Quote(string text) =>
        $"\"{text.Replace("\\", "\\\\").Replace("\"", "\\\"").Replace("\n", "\\n").Replace("\r", "\\r")}\"";

    private static Config Given(
        IEnumerable<string> files, IEnumerable<string> assignments, Func<string, string?> variable) =>
        AkkaValues.ToConfig(files.Select(file => new HoconText(ConfigFile.Read(file)))
            .Concat(Variables.Texts(variable))
            .Concat(assignments.Select(Assign))
            .Aggregate((ConfigValue)Section.Empty, (weaker, text) => text.Over(weaker, Defaults, variable)));

    private static HoconText Assign(string assignment)
    {
        var split = assignment.IndexOf('=');
        if (split <= 0)
            throw new SettingsException($"'{assignment}' is not key=value");
        var (head, value) = (assignment[..(split + 1)].TrimStart(), assignment[(split + 1)..].Trim());
        try
        {
            return OfCommandLine($"{head} {value}");
        }
        catch (SettingsException)
        {
            // A path or an address may hold characters that HOCON wants quoted.
            return OfCommandLine($"{head} {Quote(value)}");
        }
    }

    private static HoconText OfCommandLine(string text) =>
        new(new ConfigSource("command line", text), comments: false);
}
