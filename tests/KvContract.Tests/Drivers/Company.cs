namespace KvContract.Tests.Drivers;

/// <summary>Calls on other keys that begin just before a row's own, since a lone call shares no request.</summary>
internal static class Company
{
    /// <summary>Two leave at once, and the others wait together with the row's call.</summary>
    private const int Size = 4;

    private static int _count;

    /// <returns>Calls of each op that may share a request.</returns>
    public static IEnumerable<JsonObject> For(IEnumerable<JsonObject> calls) =>
        from op in calls.Select(call => (string?)call["op"]).Distinct()
        where op is "get" or "put" or "delete" or "cacheGet" or "cacheSet"
        from _ in Enumerable.Range(0, Size)
        select CallOf(op);

    /// <summary>Passes if each of these keys was first sent in a batch.</summary>
    /// <exception cref="NoCompanyException">One of them has left alone.</exception>
    public static void MustHaveShared(Client client, params string[] keys)
    {
        if (keys.Any(key => client.Traffic.All.FirstOrDefault(each => each.Mentions(key)) is not { IsBatch: true }))
            throw new NoCompanyException("the calls did not share a request");
    }

    private static JsonObject CallOf(string op)
    {
        var call = new JsonObject { ["op"] = op, ["key"] = $"company{Interlocked.Increment(ref _count)}" };
        if (op is "put" or "cacheSet")
            call["value"] = "v";
        return call;
    }
}

/// <summary>The row's calls have not met, as when a busy machine stops the driver between two of them.</summary>
public sealed class NoCompanyException(string message) : Exception(message);
