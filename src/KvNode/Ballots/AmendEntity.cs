using KvMessages;
using KvMessages.Client;

namespace KvNode.Ballots;

/// <summary>
/// Lifts a key's basis in a changed form, until a majority takes it. The answer is <see cref="Stored"/>. There is no
/// attempt to trace, so a change must be harmless when it is repeated, or surfaces after a failure.
/// </summary>
/// <param name="Change">Gets the basis under the ballot, on any thread, and keeps that version.</param>
internal sealed record AmendEntity(Key Key, Func<Entry, Entry> Change) : ClientRequest(Key, default, default)
{
    /// <summary>Nothing relies on it, so it is refused while another such amendment of the key is under way.</summary>
    public bool IsOptional { get; init; }
}
