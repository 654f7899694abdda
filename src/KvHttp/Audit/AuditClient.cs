namespace KvHttp.Audit;

/// <summary>Who has sent a request.</summary>
/// <param name="ApiKey">The name; null unless the API key is valid or has expired.</param>
internal readonly record struct AuditClient(string? ApiKey, string Address, string? TraceId = null);
