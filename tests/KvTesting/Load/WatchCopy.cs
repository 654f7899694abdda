using System.Net.ServerSentEvents;
using System.Text;
using System.Text.Json.Nodes;

namespace KvTesting.Load;

/// <summary>A client's copy of a prefix, across connections. Fails the test if a key's version falls.</summary>
public sealed class WatchCopy
{
    private readonly SortedDictionary<string, string> _values = new(StringComparer.Ordinal);
    private readonly Dictionary<string, string> _versions = [];

    public string LastId { get; private set; } = "";

    public int Resets { get; private set; }

    public bool IsSynced { get; private set; }

    /// <summary>Every key that an event has put, even if it was deleted later.</summary>
    public IReadOnlyCollection<string> SeenKeys => _versions.Keys;

    public void Apply(SseItem<string> item)
    {
        var data = JsonNode.Parse(item.Data)!;
        LastId = item.EventId ?? LastId;
        IsSynced = item.EventType == "synced";
        switch (item.EventType)
        {
            case "reset":
                Resets++;
                _values.Clear();
                break;
            case "put":
                var (key, version) = ((string)data["key"]!, (string)data["version"]!);
                Assert.True(string.CompareOrdinal(_versions.GetValueOrDefault(key), version) <= 0, $"{key} went back");
                _versions[key] = version;
                _values[key] = Encoding.UTF8.GetString(Convert.FromBase64String((string)data["value"]!));
                break;
            case "delete":
                _values.Remove((string)data["key"]!);
                break;
        }
    }

    /// <summary>The entries in order, as <c>a=1 b=2</c>.</summary>
    public override string ToString() => string.Join(' ', _values.Select(entry => $"{entry.Key}={entry.Value}"));
}
