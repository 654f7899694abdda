using KvNode.Commands.Secure;

namespace KvTesting.Secure;

/// <summary>A ring's root CA. It is a year old, so it can issue certificates that have expired.</summary>
public sealed class TestAuthority
{
    private readonly CertificateAuthority _authority = CertificateAuthority.Create(DateTimeOffset.UtcNow.AddYears(-1));

    /// <summary>As PEM.</summary>
    public string Certificate => _authority.Pem.Certificate;

    /// <returns>The texts of two PEM files.</returns>
    public (string Certificate, string Key) Issue(IReadOnlyList<string> names, DateTimeOffset now, TimeSpan lifetime)
    {
        var issued = _authority.Issue(names, now, lifetime);
        return (issued.Certificate, issued.Key);
    }
}
