namespace KvMessages.Access;

/// <summary>The values of an audit record's field <c>outcome</c>.</summary>
internal static class AuditOutcome
{
    public const string Ok = "ok";

    /// <summary>Nothing was done, and nothing will be.</summary>
    public const string Refused = "refused";

    /// <summary>A write or command may have taken effect.</summary>
    public const string Unknown = "unknown";

    /// <summary>A read or command has ended with an error.</summary>
    public const string Failed = "failed";

    /// <summary>A command runs, and another record will tell its end.</summary>
    public const string Started = "started";
}
