namespace KvNode.Access;

/// <summary>Why clients may refuse a valid certificate.</summary>
/// <param name="Text">With the remedy. It names no certificate, so that a renewal has an equal flaw.</param>
internal sealed record Flaw(string Text, RefusedBy RefusedBy = RefusedBy.SomeClients);

internal enum RefusedBy
{
    /// <summary>It depends on the clients' CAs, which the node cannot know.</summary>
    Unknown,
    SomeClients,
    AllClients,
}
