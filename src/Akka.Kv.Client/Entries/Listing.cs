using System.Runtime.CompilerServices;
using System.Text.Json;
using Akka.Kv.Client.Transport;

namespace Akka.Kv.Client;

/// <summary>Reads a prefix page by page. Any node continues after the last page.</summary>
internal static class Listing
{
    private const int PageSize = 1000;

    public static async IAsyncEnumerable<T> ReadAsync<T>(
        Ring ring, string prefix, string? after, bool withValues, Func<WireEntry, T> convert,
        [EnumeratorCancellation] CancellationToken cancellationToken)
    {
        var start = $"/v0/keys?prefix={Uri.EscapeDataString(prefix)}&limit={PageSize}{(withValues ? "&values=1" : "")}";
        do
        {
            var request = new Request(
                HttpMethod.Get, string.IsNullOrEmpty(after) ? start : $"{start}&after={Uri.EscapeDataString(after)}");
            (var entries, after) = await Tracing
                .TraceAsync("list", () => ring.SendAsync(request, PageIn, ring.NewDeadline(), cancellationToken))
                .ConfigureAwait(false);
            foreach (var entry in entries)
                yield return entry;
        }
        while (after is not null);

        (T[] Entries, string? Next) PageIn(Answer answer)
        {
            var page = JsonSerializer.Deserialize(answer.Body, Wire.Default.WirePage)
                ?? throw new InvalidDataException("The page is null");
            return ([.. page.Entries.Select(convert)], page.Next);
        }
    }
}
