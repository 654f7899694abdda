using System.Buffers;
using System.Text.Json;

namespace KvHttp.Watches;

/// <summary>Writes a watch's events. JSON escapes the line breaks in keys and text.</summary>
internal sealed class EventWriter(IBufferWriter<byte> body, WatchQuery query)
{
    /// <summary>
    /// After an empty id, <c>EventSource</c> reconnects without <c>Last-Event-ID</c>. The token in its URL would then
    /// resume a copy that the reset has dropped, so that token is overridden with an unusable one.
    /// </summary>
    private readonly string _resetId = query.Resume is null ? "" : "none";

    /// <summary>The bytes that escapes add to the events' values.</summary>
    public long GrowthOf(IReadOnlyList<WatchEvent> events) => query.Encoding == ValueEncoding.Text
        ? events.OfType<WatchPut>().Sum(put => ValueJson.Growth(put.Entry.Value.Span, ValueEncoding.Text))
        : 0;

    public void Write(IReadOnlyList<WatchEvent> events)
    {
        // A comment keeps proxies from timing out while the stream catches up.
        if (events.Count == 0)
            body.Write(":\n\n"u8);
        using var json = new Utf8JsonWriter(body, EntryJson.Options);
        foreach (var change in events)
        {
            var (type, id) = FieldsOf(change);
            ServerEvents.BeginEvent(body, type, id);
            WriteData(json, change);
            json.Flush();
            json.Reset();
            ServerEvents.EndEvent(body);
        }
    }

    private static void WriteCut(Utf8JsonWriter json, WatchCut cut)
    {
        json.WriteStartObject("cut"u8);
        json.WriteNumber("completeUntil"u8, cut.CompleteUntil);
        if (cut.View is { } view)
            json.WriteString("view"u8, view.ToString());
        json.WriteEndObject();
    }

    private (string Type, string? Id) FieldsOf(WatchEvent change) => change switch
    {
        WatchReset => ("reset", _resetId),
        WatchPut => ("put", null),
        WatchDelete => ("delete", null),
        WatchSynced synced => ("synced", synced.Token),
    };

    private void WriteData(Utf8JsonWriter json, WatchEvent change)
    {
        if (change is WatchPut put)
        {
            EntryJson.Write(json, put.Entry, query.WantsValues ? query.Encoding : null);
            return;
        }

        json.WriteStartObject();
        if (change is WatchDelete delete)
            json.WriteString("key"u8, delete.Key.Utf8.Span);
        if (change is WatchDelete { IsExpiry: true })
            json.WriteBoolean("expired"u8, true);
        if (change is WatchSynced { At: { } at })
            json.WriteNumber("at"u8, at);
        if (change is WatchSynced { Cut: { } cut })
            WriteCut(json, cut);
        json.WriteEndObject();
    }
}
