namespace KvHttp.Audit;

/// <summary>Who has sent a request.</summary>
/// <param name="ApiKey">The name; null without a valid API key.</param>
internal readonly record struct AuditClient(string? ApiKey, string Address, string? TraceId = null);
