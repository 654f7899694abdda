namespace KvCommands.Snapshots.Stores;

/// <summary>Ends a follower, so that its service starts it again and it gets the present credentials.</summary>
internal sealed class CredentialsRefused(StoreFailure denial) : IOException(denial.Message, denial);
