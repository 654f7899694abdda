namespace KvCommands.Data;

/// <summary>Where the user gives a ring's URLs and its API key, so that a message can say what to check.</summary>
internal sealed record RingNaming(string UrlOption, string ApiKeyVariable)
{
    public static RingNaming Usual { get; } = new("--url or KV_URL", "KV_API_KEY");

    /// <summary>The other ring of a copy.</summary>
    public static RingNaming Destination { get; } = new("--to-url", "KV_TO_API_KEY");

    public static void RemoveApiKeys(IDictionary<string, string?> environment)
    {
        environment.Remove(Usual.ApiKeyVariable);
        environment.Remove(Destination.ApiKeyVariable);
    }
}
