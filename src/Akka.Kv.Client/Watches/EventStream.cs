using System.Net.ServerSentEvents;

namespace Akka.Kv.Client.Watches;

/// <summary>The events of one connection.</summary>
internal sealed class EventStream : IAsyncDisposable
{
    private readonly Node _node;
    private readonly CancellationToken _cancellationToken;
    private readonly IAsyncEnumerator<SseItem<object?>> _items;

    private EventStream(Node node, Stream body, CancellationToken cancellationToken)
    {
        _node = node;
        _cancellationToken = cancellationToken;
        _items = SseParser.Create(body, Parse).EnumerateAsync(cancellationToken).GetAsyncEnumerator(cancellationToken);
        End = new(FailureKind.NotApplied, $"{node} closed a watch.");
    }

    /// <summary>Why there are no more events.</summary>
    public Failure End { get; private set; }

    public static Answer Check(Answer answer) => answer.Response.Content.Headers.ContentType?.MediaType
        is "text/event-stream" ? answer : throw new InvalidDataException("It is not an event stream");

    public static async Task<EventStream> OpenAsync(Ring ring, Answer answer, CancellationToken cancellationToken)
    {
        var body = await answer.Response.Content.ReadAsStreamAsync(cancellationToken).ConfigureAwait(false);
        return new(
            answer.Node, new IdleTimeoutStream(body, ring.Timeouts.WatchIdle, ring.Clock.Provider), cancellationToken);
    }

    /// <returns>Null at the end. The id is null if the event has none, and empty if it revokes the last one.</returns>
    public async ValueTask<(KvChange Change, string? Id)?> NextAsync()
    {
        try
        {
            while (await _items.MoveNextAsync().ConfigureAwait(false))
            {
                switch (_items.Current.Data)
                {
                    case KvChange change:
                        return (change, change is KvChange.Reset ? "" : _items.Current.EventId);
                    case Problem problem:
                        End = Failure.OfAnswer(_node, (HttpStatusCode)(problem.Status ?? 503), problem);
                        return null;
                }
            }
        }
        catch (Exception e) when (e is IOException or HttpRequestException or TimeoutException or JsonException
            or InvalidDataException)
        {
            _cancellationToken.ThrowIfCancellationRequested();
            End = new(FailureKind.NotApplied, $"A watch on {_node} broke: {e.Message.TrimEnd('.')}.") { Cause = e };
        }

        return null;
    }

    public ValueTask DisposeAsync() => _items.DisposeAsync();

    /// <returns>Null for an event of a later release.</returns>
    private static object? Parse(string type, ReadOnlySpan<byte> data) => type switch
    {
        "reset" => new KvChange.Reset(),
        "put" => new KvChange.Put(EntryIn(data).ToEntry()),
        "delete" => DeleteOf(EntryIn(data)),
        "synced" => SyncedOf(data.IsEmpty ? null : JsonSerializer.Deserialize(data, Wire.Default.WireSynced)),
        "end" => Problem.Parse(data),
        _ => null,
    };

    private static KvChange.Delete DeleteOf(WireEntry entry) => new(entry.Key) { IsExpired = entry.Expired };

    private static KvChange.Synced SyncedOf(WireSynced? synced) =>
        new() { At = synced?.At > 0 ? Expiry.FromUnixMilliseconds(synced.At) : null, Cut = synced?.Cut };

    private static WireEntry EntryIn(ReadOnlySpan<byte> data) =>
        JsonSerializer.Deserialize(data, Wire.Default.WireEntry) ?? throw new InvalidDataException("An entry is null");
}
