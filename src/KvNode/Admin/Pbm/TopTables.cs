using System.Globalization;
using System.Text.Json.Nodes;
using KvMessages.Sampling;
using KvNode.Access;
using KvNode.Admin.Top;
using KvPlatform.Text;

namespace KvNode.Admin.Pbm;

/// <summary>What <c>kv top</c> shows of a <see cref="TopReport"/>.</summary>
internal static class TopTables
{
    private const string Approximate =
        "Rows with ~ are approximate, since there were too many names to count each: the requests are between the two "
        + "numbers, and the other columns may be too low";

    private static readonly string[] Rates =
        ["WORK", "REQUESTS/S", "READS/S", "WRITES/S", "REFUSED/S", "KEYS/S", "BYTES/S"];

    private static readonly string[] Client = ["ADDRESS", "API KEY"];

    public static string Text(TopReport top)
    {
        var total = top.Total;
        var seconds = top.Seconds;
        List<string> parts =
        [
            $"Sampled {top.Sampled.Count()} of {top.Answers.Count} nodes for {seconds} s: "
            + $"{Rate(total.Requests, seconds)} requests/s ({Rate(total.Reads, seconds)} reads, "
            + $"{Rate(total.Writes, seconds)} writes, {Rate(total.Refused, seconds)} refused), "
            + $"{Display.Bytes(total.Bytes / seconds)}/s{Missing(top)}",
        ];
        // Keys come last in their rows, since one may be a kilobyte long.
        if (top.Keys.Count > 0)
            parts.Add(Table(top.Keys, top, ["KIND", "KEY"], name => [name.Kind, AccessFile.Quote(name.Text)]));
        if (top.Clients.Count > 0)
            parts.Add(Table(top.Clients, top, Client, CellsOfClient));
        if (top.Watches.Count > 0)
            parts.Add(WatchTable(top.Watches));
        if (top.Keys.Concat(top.Clients).Any(row => row.Uncounted > 0))
            parts.Add(Approximate);
        return string.Join("\n\n", parts);
    }

    /// <summary>A further line for each node whose requests are not counted; usually empty.</summary>
    public static string Missing(TopReport top) =>
        string.Concat(top.Missing.Select(one => $"\nMissing: {one.Node}: {one.Reason}"));

    /// <summary>The counts are those of the whole sample.</summary>
    public static string Json(TopReport top) => new JsonObject
    {
        ["seconds"] = top.Seconds,
        ["nodes"] = ListOf(top.Sampled, node => JsonValue.Create(node)),
        ["missing"] = ListOf(top.Missing, one => new JsonObject { ["node"] = one.Node, ["reason"] = one.Reason }),
        ["total"] = WithCounts(new JsonObject(), top.Total, uncounted: 0, top.Seconds),
        ["keys"] = ListOf(top.Keys, row => WithCounts(
            new JsonObject { ["kind"] = row.Name.Kind, ["key"] = row.Name.Text },
            row.Counts, row.Uncounted, top.Seconds)),
        ["clients"] = ListOf(top.Clients, row => WithCounts(
            new JsonObject { ["address"] = row.Name.Text, ["apiKey"] = ApiKeyOf(row.Name) },
            row.Counts, row.Uncounted, top.Seconds)),
        ["watches"] = ListOf(top.Watches, row => new JsonObject
        {
            ["address"] = row.Name.Text,
            ["apiKey"] = ApiKeyOf(row.Name),
            ["open"] = row.Counts.Reads,
        }),
    }.ToJsonString();

    private static string Table(
        IEnumerable<LoadRow> rows, TopReport top, string[] header, Func<LoadName, string[]> cellsOf) => TextTable.Of(
        [.. Rates, .. header],
        rows.Select(row => (string[])
            [Display.Share(row.Counts.Work, top.Total.Work), .. RatesOf(row, top.Seconds), .. cellsOf(row.Name)]));

    private static string WatchTable(IEnumerable<LoadRow> rows) => TextTable.Of(
        ["OPEN WATCHES", .. Client], rows.Select(row => (string[])[$"{row.Counts.Reads}", .. CellsOfClient(row.Name)]));

    private static string[] RatesOf(LoadRow row, int seconds) =>
    [
        row.Uncounted == 0
            ? Rate(row.Counts.Requests, seconds)
            : $"~ {Rate(row.Counts.Requests, seconds)} to {Rate(row.AtMost, seconds)}",
        Rate(row.Counts.Reads, seconds), Rate(row.Counts.Writes, seconds), Rate(row.Counts.Refused, seconds),
        Rate(row.Counts.Keys, seconds), Display.Bytes(row.Counts.Bytes / seconds),
    ];

    private static string[] CellsOfClient(LoadName client) => [client.Text, ApiKeyOf(client) ?? "-"];

    /// <summary>Two decimals, so that one request in the longest sample is not 0.</summary>
    private static string Rate(long count, int seconds) =>
        ((double)count / seconds).ToString(count >= 100L * seconds ? "0" : "0.##", CultureInfo.InvariantCulture);

    private static string? ApiKeyOf(LoadName client) => client.Kind.Length > 0 ? client.Kind : null;

    private static JsonArray ListOf<T>(IEnumerable<T> items, Func<T, JsonNode?> map) =>
        new(items.Select(map).ToArray());

    private static JsonObject WithCounts(JsonObject json, LoadCounts counts, long uncounted, int seconds)
    {
        json["requestsPerSecond"] = Math.Round((double)counts.Requests / seconds, 2);
        json["requests"] = counts.Requests;
        json["reads"] = counts.Reads;
        json["writes"] = counts.Writes;
        json["refused"] = counts.Refused;
        json["bytes"] = counts.Bytes;
        json["keys"] = counts.Keys;
        json["work"] = counts.Work;
        json["uncountedAtMost"] = uncounted;
        return json;
    }
}
