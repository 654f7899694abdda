using System.Security.Cryptography.X509Certificates;
using Microsoft.Extensions.Logging;

namespace KvNode.Access;

/// <summary>Logs once a day that a certificate is about to expire, or has expired.</summary>
internal sealed class ExpiryReminder(TimeSpan ahead, ILogger log)
{
    private (DateTime Expires, double DaysLeft)? _logged;

    public void Check(X509Certificate2 certificate, DateTimeOffset now)
    {
        var expires = certificate.NotAfter.ToUniversalTime();
        var left = expires - now.UtcDateTime;
        // cert-manager renews with a third of the lifetime left, so a short-lived certificate is not overdue sooner.
        if (left > ahead || left > (certificate.NotAfter - certificate.NotBefore) / 4)
            return;
        var today = (expires, Math.Floor(left.TotalDays));
        if (_logged == today)
            return;
        _logged = today;
        if (left < TimeSpan.Zero)
            AccessLog.Expired(log, certificate.Subject, CertificateChecks.TextOf(expires));
        else
            AccessLog.ExpiresSoon(log, certificate.Subject, CertificateChecks.TextOf(expires));
    }
}
