using System.Net.Security;
using System.Security.Cryptography.X509Certificates;

namespace Pbm;

/// <summary>Validates a node's certificate, without using the network.</summary>
internal static class NodeTrust
{
    /// <summary>A handshake with these options fails with a <see cref="NoAnswerException"/> that says why.</summary>
    public static SslClientAuthenticationOptions OptionsFor(PbmOptions options)
    {
        if (!options.UsesTls)
            return new();
        var policy =
            new X509ChainPolicy { RevocationMode = X509RevocationMode.NoCheck, DisableCertificateDownloads = true };
        if (options.Authorities is { } authorities)
        {
            policy.TrustMode = X509ChainTrustMode.CustomRootTrust;
            policy.CustomTrustStore.AddRange(authorities);
        }

        return new()
        {
            CertificateChainPolicy = policy,
            RemoteCertificateValidationCallback = (_, certificate, chain, errors) => IsAcceptable(options, errors)
                ? true
                : throw new NoAnswerException(
                    $"The certificate of {options.Address} {Explain(options, certificate, chain, errors)}"),
        };
    }

    /// <summary>Nodes take commands on loopback, but few certificates name that address.</summary>
    internal static bool IsAcceptable(PbmOptions options, SslPolicyErrors errors) => errors == SslPolicyErrors.None
        || (errors == SslPolicyErrors.RemoteCertificateNameMismatch
            && options is { Node.IsLoopback: true, Authorities: not null });

    private static string Explain(
        PbmOptions options, X509Certificate? certificate, X509Chain? chain, SslPolicyErrors errors)
    {
        if (errors == SslPolicyErrors.RemoteCertificateNameMismatch)
            return $"({certificate?.Subject}) does not name {options.Node.Host}: connect by one of its names";
        var faults = chain?.ChainStatus ?? [];
        if (faults is [{ Status: X509ChainStatusFlags.NotTimeValid }])
            return "has expired or is not valid yet: renew it, or check this machine's clock";
        var reasons = string.Join(", ", faults.Select(fault => fault.StatusInformation.Trim()));
        return $"is not trusted ({reasons}). Its issuer is '{certificate?.Issuer}': give --ca the ca.pem of that node";
    }
}
