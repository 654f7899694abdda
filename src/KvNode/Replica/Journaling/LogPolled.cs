namespace KvNode.Replica.Journaling;

/// <summary>Published while watches poll the <see cref="ChangeLog"/>, which then needs to hear of expiries.</summary>
/// <param name="Log">The log's id.</param>
/// <param name="For">If the polls go on, another notice comes within this time.</param>
internal sealed record LogPolled(ulong Log, TimeSpan For);
