namespace KvMessages.Admin;

/// <summary>The files that a secured node has in use.</summary>
/// <param name="KeysSha256">The hash of its access.conf, in 64 hex digits.</param>
/// <param name="CertificateExpiresAt">Or when an issuer expires, if earlier; milliseconds since the Unix epoch.</param>
/// <param name="HasRejectedFile">A newer file is bad, and not in use.</param>
public sealed record AccessReport(string KeysSha256, long CertificateExpiresAt, bool HasRejectedFile);
