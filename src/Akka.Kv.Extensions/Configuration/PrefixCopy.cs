using System.Text;
using System.Text.Unicode;
using Akka.Kv.Client;
using Microsoft.Extensions.Configuration;

namespace Akka.Kv.Extensions.Configuration;

/// <summary>The entries under a prefix, and the settings that they stand for.</summary>
/// <remarks>The settings depend only on the entries, not on their history, so all instances agree.</remarks>
internal sealed class PrefixCopy(string prefix)
{
    private readonly SortedDictionary<string, byte[]> _values = new(StringComparer.Ordinal);

    public void Apply(KvChange change)
    {
        if (change is KvChange.Reset)
            _values.Clear();
        else if (change is KvChange.Put { Entry: var entry })
            _values[entry.Key] = entry.Value;
        else if (change is KvChange.Delete { Key: var key })
            _values.Remove(key);
    }

    /// <returns>The settings, and a sentence for each entry that was left out.</returns>
    public (Dictionary<string, string?> Settings, List<string> Faults) Read()
    {
        var settings = new Dictionary<string, string?>(StringComparer.OrdinalIgnoreCase);
        var sources = new Dictionary<string, string>(StringComparer.OrdinalIgnoreCase);
        var faults = new List<string>();
        foreach (var (key, value) in _values)
        {
            var name = key[prefix.Length..].Replace("/", ConfigurationPath.KeyDelimiter, StringComparison.Ordinal);
            // Consul marks a folder with such a key.
            if (value.Length == 0 && key.EndsWith('/'))
                continue;
            if (name.Length == 0)
                faults.Add($"The key '{key}' is ignored: it has no name after the prefix.");
            else if (!Utf8.IsValid(value))
                faults.Add($"The key '{key}' is ignored: its value is not UTF-8.");
            else if (!sources.TryAdd(name, key))
                faults.Add($"The key '{key}' is ignored: '{sources[name]}' names the same setting. Delete one.");
            else
                settings[name] = TextOf(value);
        }

        return (settings, faults);
    }

    private static string TextOf(ReadOnlySpan<byte> value) =>
        Encoding.UTF8.GetString(value.StartsWith(Encoding.UTF8.Preamble) ? value[3..] : value);
}
