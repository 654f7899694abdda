namespace KvNode.Transactions.Rules;

/// <summary>With whom a transaction may share a <see cref="Group"/>.</summary>
internal enum Grouping
{
    /// <summary>With its rivals, and with other ordinary transactions.</summary>
    Ordinary,

    /// <summary>With its rivals and others that are apart. One of its keys has held up a group, or failed.</summary>
    Apart,

    /// <summary>With nobody: it is large, has no time to wait for others, or has failed apart too.</summary>
    Alone,
}
