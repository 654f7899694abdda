namespace Aspire.Hosting.ApplicationModel;

/// <summary>A ring of Akka.Kv. Its nodes are resources of their own, named <c>kv-1</c>, <c>kv-2</c>, ...</summary>
public sealed class AkkaKvResource : Resource, IResourceWithConnectionString
{
    internal AkkaKvResource(string name, ReferenceExpression connectionString)
        : base(name) => ConnectionStringExpression = connectionString;

    /// <summary>The URLs of all nodes. In publish mode, a parameter.</summary>
    public ReferenceExpression ConnectionStringExpression { get; }

    /// <summary>Null for temporary data.</summary>
    internal string? DataFolder { get; set; }

    internal Dictionary<string, string> Settings { get; } = [];

    /// <summary>Whether the AppHost runs the ring. A published application's ring has data that matters.</summary>
    internal bool IsLocal { get; init; }

    /// <summary>Applications get it as a variable, so that the connection string stays a list of URLs.</summary>
    IEnumerable<KeyValuePair<string, ReferenceExpression>> IResourceWithConnectionString.GetConnectionProperties() =>
        IsLocal ? [new("FollowNewRing", ReferenceExpression.Create($"true"))] : [];
}
