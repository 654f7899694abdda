namespace KvMutants.Running;

/// <summary>What came of the search for one seeded bug.</summary>
/// <param name="Seeds">How many were needed, which is 0 for a test; null when nothing has objected.</param>
/// <param name="Took">With the time to compile it.</param>
/// <param name="Said">The first objection, or the last words.</param>
internal sealed record Finding(Mutant Mutant, int? Seeds, TimeSpan Took, string Said);
