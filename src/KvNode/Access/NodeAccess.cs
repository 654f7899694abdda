using System.Net.Security;
using System.Security.Cryptography;
using Akka.Actor.Setup;
using KvMessages.Access;
using KvNode.Settings.Hocon;
using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Logging.Abstractions;

namespace KvNode.Access;

/// <summary>
/// A secured node's current credentials and API keys. They reload separately, so that a bad certificate cannot delay a
/// revocation. It is a <see cref="Setup"/> because transports need it while their actor system starts.
/// </summary>
internal sealed class NodeAccess : Setup, IServerAccess
{
    private readonly Reloaded<CertificateFiles, NodeCredentials> _credentials;
    private readonly Reloaded<PairFiles?, HttpsCredentials> _https;
    private readonly Reloaded<SecureFile, LoadedKeys> _keys;
    private readonly Lock _reloading = new();
    private ApiKeyTable _announced = ApiKeyTable.Empty;

    private NodeAccess(AccessSettings settings, SecureFolder folder, string host, TimeProvider time)
    {
        Settings = settings;
        var peerHost = settings.PeerTls ? host : null;
        _credentials = new(
            folder.ReadCertificates, (files, inUse) => NodeCredentials.Load(files, peerHost, inUse, time.GetUtcNow()));
        // Peers do not need this certificate, so a bad one must not keep the node's copies from the ring.
        _https = new(
            folder.ReadHttps, (files, inUse) => HttpsCredentials.Load(files, inUse, time.GetUtcNow()),
            fallback: fault => new(Chain: null, fault));
        _keys = new(folder.ReadKeys, (file, _) => KeysIn(file, time));
    }

    public event Action? Changed;

    public AccessSettings Settings { get; }

    /// <summary>Where <see cref="ReloadNow"/> reports.</summary>
    public ILogger Log { get; set; } = NullLogger.Instance;

    public NodeCredentials Credentials => _credentials.Value;

    public SslStreamCertificateContext Certificate => Credentials.Context;

    public HttpsCredentials Https => _https.Value;

    /// <summary>When the first of the chains in use expires.</summary>
    public DateTimeOffset Expires =>
        Https.Chain?.Expires is { } https && https < Credentials.Chain.Expires ? https : Credentials.Chain.Expires;

    public ApiKeyTable Keys => _keys.Value.Table;

    /// <summary>The API keys as the access.conf in use states them.</summary>
    public IReadOnlyList<AccessEntry> KeyEntries => _keys.Value.Entries;

    /// <summary>The SHA-256 of the access.conf in use, as <c>sha256sum</c> prints it.</summary>
    public string KeysHash => _keys.Value.Hash;

    /// <summary>A file is bad, and its previous version is in use.</summary>
    public bool IsStale => _credentials.IsStale || _https.IsStale || _keys.IsStale;

    /// <returns>Null without <c>--secure</c>.</returns>
    public static NodeAccess? Of(ActorSystem system) =>
        system.Settings.Setup.Get<NodeAccess>() is { HasValue: true } found ? found.Value : null;

    /// <param name="host">The name that a certificate for peers must have.</param>
    /// <returns>Null without <c>--secure</c>.</returns>
    /// <exception cref="SettingsException">A file is unusable.</exception>
    public static NodeAccess? Load(AccessSettings settings, string host, TimeProvider time) =>
        settings.Folder is { } folder ? new(settings, new SecureFolder(folder, settings), host, time) : null;

    /// <summary>Reads the files. A change takes effect in the second call that sees it.</summary>
    public void Reload(ILogger log) => Reload(isForced: false, log);

    /// <summary>Loads the files at once, on any thread, and logs the outcome even if they have not changed.</summary>
    public void ReloadNow() => Reload(isForced: true, Log);

    /// <summary>Ends the watches and commands of API keys that have expired, and logs each such key once.</summary>
    public void AnnounceExpiries(ILogger log)
    {
        var keys = Keys;
        var before = Interlocked.Exchange(ref _announced, keys);
        if (keys == before)
            return;
        Changed?.Invoke();
        foreach (var (name, expired) in ExpiredIn(keys).Except(ExpiredIn(before)))
            AccessLog.KeyExpired(log, name, ApiKey.TextOf(expired));

        static IEnumerable<(string, DateTimeOffset)> ExpiredIn(ApiKeyTable table) =>
            table.Keys.Where(table.HasExpired).Select(key => (key.Name, key.Expires!.Value));
    }

    /// <returns>Null while clients can connect.</returns>
    public string? WhyNotReady(DateTimeOffset now) =>
        Credentials.Chain.WhyUnusable(now) ?? Https.Fault
        ?? (Https.Chain?.WhyUnusable(now) is { } reason ? $"{SecureFolder.HttpsCertificate}: {reason}" : null);

    /// <summary>Logs what the node has started with. <see cref="ReloadNow"/> uses this log from then on.</summary>
    public void LogTo(ILogger log)
    {
        lock (_reloading)
        {
            Log = log;
            LogCertificate(log);
            LogHttps(log);
            LogKeys(log);
        }
    }

    private void Reload(bool isForced, ILogger log)
    {
        lock (_reloading)
        {
            if (_keys.Poll(isForced, reason => AccessLog.KeysRejected(log, reason)))
            {
                Changed?.Invoke();
                LogKeys(log);
            }

            if (_credentials.Poll(isForced, reason => AccessLog.CertificateRejected(log, reason)))
            {
                Changed?.Invoke();
                LogCertificate(log);
            }

            var hadHttps = Https.Chain is not null;
            if (_https.Poll(isForced, reason => AccessLog.HttpsRejected(log, reason)))
                LogHttps(log);
            if (hadHttps && Https.Chain is null)
                AccessLog.HttpsRemoved(log);
        }
    }

    private void LogKeys(ILogger log) => AccessLog.KeysLoaded(log, KeysHash, Keys.Keys.Count);

    private void LogCertificate(ILogger log)
    {
        var (chain, authorities) = Credentials;
        AccessLog.CertificateLoaded(
            log, chain.Leaf.Subject, chain.Leaf.SerialNumber, CertificateChecks.TextOf(chain.FirstToExpire.NotAfter),
            authorities.Count);
        LogFlaws(log, chain);
    }

    private void LogHttps(ILogger log)
    {
        if (Https.Fault is { } fault)
            AccessLog.HttpsRejected(log, fault);
        if (Https.Chain is not { } chain)
            return;
        AccessLog.HttpsLoaded(
            log, string.Join(", ", CertificateChecks.AlternativeNames(chain.Leaf)), chain.Leaf.SerialNumber,
            CertificateChecks.TextOf(chain.FirstToExpire.NotAfter));
        LogFlaws(log, chain);
    }

    private static void LogFlaws(ILogger log, ServedChain chain)
    {
        foreach (var flaw in chain.Flaws)
            AccessLog.Flawed(log, chain.Leaf.Subject, flaw.Text);
    }

    private static LoadedKeys KeysIn(SecureFile file, TimeProvider time)
    {
        var entries = AccessFile.Parse(ConfigFile.Decode(file.Path, file.Content));
        var table = new ApiKeyTable(entries.Select(entry => (entry.Sha256, KeyOf(entry))));
        return new(entries, table, Convert.ToHexStringLower(SHA256.HashData(file.Content)), time);
    }

    private static ApiKey KeyOf(AccessEntry entry) => new(entry.Name)
    {
        Read = [.. entry.Read.Select(KeyPrefix.Of)],
        Write = [.. entry.Write.Select(KeyPrefix.Of)],
        Monitor = entry.Monitor,
        Admin = entry.Admin,
        Expires = entry.Expires,
    };
}
