namespace KvNode.Commands.Transfer.Import;

/// <summary>What the user has chosen for an import.</summary>
internal sealed record ImportSettings(string Prefix = "", bool NoOverwrite = false, bool SkipBadLines = false);

/// <summary>A point up to which an import is done.</summary>
/// <param name="Records">The records before it, whether they were written or not.</param>
/// <param name="Digest">A hash of what these records say.</param>
internal sealed record ImportState(string Prefix, bool NoOverwrite, long Records, string Digest);
