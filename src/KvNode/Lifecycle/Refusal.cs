namespace KvNode.Lifecycle;

/// <summary>Why a node that runs must not serve: <see cref="NodeStatus.Set"/>.</summary>
/// <param name="Reason">For a person, with what to do.</param>
/// <param name="OnlyWrites">Reads are answered all the same.</param>
internal sealed record Refusal(string Reason, bool OnlyWrites = false);
