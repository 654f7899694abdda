using Akka.Kv.Client.Transport.Messages;

namespace KvCommands.Status;

/// <summary>What one URL has given: either a view or a failure.</summary>
/// <param name="RingName">Null unless the node has named its ring.</param>
internal sealed record UrlAnswer(string Url, RingView? View, string? RingName = null, Failure? Failure = null)
{
    /// <summary>Asking again would change nothing.</summary>
    public bool IsFinal => Failure is null or { Kind: FailureKind.Refused or FailureKind.Untrusted };
}
