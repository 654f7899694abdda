namespace KvMessages.Repair;

/// <summary>
/// Removes a key's row without a trace, if it has this version. The answer is <see cref="Journaled"/> once the row is
/// gone or if there is none, and <see cref="Superseded"/> if it has another version.
/// </summary>
public sealed record PurgeReplica(Key Target, Version Version) : ReplicaRequest
{
    public override Key Key => Target;
}
