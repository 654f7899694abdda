using System.Text;
using Microsoft.Extensions.Configuration;
using Utf8 = System.Text.Unicode.Utf8;

namespace Akka.Kv.Extensions.Configuration;

/// <summary>The settings that a source's entries stand for. Of two keys that give a setting, the deeper wins.</summary>
/// <remarks>Unless a document is broken or a key is lost, all instances agree on them.</remarks>
internal sealed class Reading
{
    /// <summary>The last good content of each key that holds a document.</summary>
    private readonly Dictionary<string, IDictionary<string, string?>> _documents = new(StringComparer.Ordinal);

    /// <param name="held">In ordinal order.</param>
    /// <param name="last">The reading that this one replaces.</param>
    public Reading(string prefix, HeldEntry[] held, Reading? last)
    {
        Held = held;
        var entries = held.Select(one => one.Entry);
        var named = new Dictionary<string, KvEntry>(StringComparer.OrdinalIgnoreCase);
        // Consul marks a folder with an empty key.
        foreach (var entry in entries.Where(entry => entry.Value.Length > 0 || !entry.Key.EndsWith('/')))
        {
            var key = entry.Key;
            var name = key[Math.Min(prefix.Length, key.Length)..]
                .Replace("/", ConfigurationPath.KeyDelimiter, StringComparison.Ordinal);
            if (name.Length == 0)
                AddRoot(entry, last);
            else if (!Utf8.IsValid(entry.Value))
                Faults.Add($"The key '{key}' is ignored: its value is not UTF-8.");
            else if (!named.TryAdd(name, entry))
                Faults.Add($"The key '{key}' is ignored: '{named[name].Key}' names the same setting. Delete one.");
        }

        foreach (var (name, entry) in named.OrderBy(pair => pair.Key.Length))
            AddNamed(name, entry, last);
    }

    public HeldEntry[] Held { get; }

    public IEnumerable<string> LostKeys => Held.Where(one => one.IsLost).Select(one => one.Entry.Key);

    public Dictionary<string, string?> Settings { get; } = new(StringComparer.OrdinalIgnoreCase);

    /// <summary>A message for each entry that was not used, or not as it may have been meant.</summary>
    public List<string> Faults { get; } = [];

    /// <summary>The fault of the source's own document, if that is broken.</summary>
    public KvConfigurationException? Broken { get; private set; }

    private static string TextOf(ReadOnlySpan<byte> value) =>
        Encoding.UTF8.GetString(value.StartsWith(Encoding.UTF8.Preamble) ? value[3..] : value);

    private static bool MayBeDocument(string text) => text.AsSpan().TrimStart() is ['{', ..] or ['/', '/' or '*', ..];

    private void AddRoot(KvEntry entry, Reading? last)
    {
        var key = entry.Key;
        var text = JsonSettings.TextOf(entry.Value);
        if (!JsonSettings.IsFileName(key) && !MayBeDocument(text) && last?._documents.ContainsKey(key) != true)
            Faults.Add($"The key '{key}' is ignored: it has no name after the prefix, and holds no JSON object.");
        else if (AddDocument("", entry, last) is { } error)
            Broken = new(Report(entry, error), error);
        else if (text.Contains('\ufffd') && !Utf8.IsValid(entry.Value))
            Faults.Add($"The document in '{key}' has bytes that are not UTF-8, and were replaced. Save it as UTF-8.");
    }

    private void AddNamed(string name, KvEntry entry, Reading? last)
    {
        var text = Settings[name] = TextOf(entry.Value);
        if (JsonSettings.IsFileName(name))
        {
            Faults.Add($"The key '{entry.Key}' gives only the section '{name}'. "
                + "To load it as a settings file, pass the whole key to AddKv.");
        }

        if (!MayBeDocument(text) || AddDocument(name + ConfigurationPath.KeyDelimiter, entry, last) is not { } error)
            return;
        // A template such as "{Level} {Message}" is plain text, and no broken document.
        if (_documents.ContainsKey(entry.Key) || text.Contains("\":", StringComparison.Ordinal))
            Report(entry, error);
    }

    /// <returns>Null if the entry is a good document. Otherwise the key's last good one is added.</returns>
    private Exception? AddDocument(string section, KvEntry entry, Reading? last)
    {
        var (parsed, error) = JsonSettings.Parse(entry.Value);
        if ((parsed ?? last?._documents.GetValueOrDefault(entry.Key)) is { } document)
        {
            _documents[entry.Key] = document;
            foreach (var (name, value) in document)
                Settings[section + name] = value;
        }

        return error;
    }

    private string Report(KvEntry entry, Exception error)
    {
        Faults.Add($"The key '{entry.Key}' (version {entry.Version}) holds no valid JSON settings. {error.Message} "
            + (_documents.ContainsKey(entry.Key) ? "Its last good values stay until it is corrected." : "Correct it."));
        return Faults[^1];
    }
}
