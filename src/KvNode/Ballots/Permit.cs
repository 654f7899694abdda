namespace KvNode.Ballots;

/// <summary>Whether a ballot may apply its request. Only an <see cref="EarlyPrepare"/> begins without that.</summary>
internal enum Permit
{
    Granted,

    /// <summary>The ballot gathers its promises, and then waits.</summary>
    Pending,

    /// <summary>For good. The ballot only lifts its basis as it is, which closes the promises.</summary>
    Withdrawn,
}
