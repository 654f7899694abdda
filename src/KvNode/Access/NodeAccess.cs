using System.Net.Security;
using System.Security.Cryptography;
using Akka.Actor;
using Akka.Actor.Setup;
using KvMessages;
using KvMessages.Access;
using KvNode.Settings;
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
    private readonly Reloaded<SecureFile, LoadedKeys> _keys;
    private readonly Lock _reloading = new();

    private NodeAccess(AccessSettings settings, SecureFolder folder, string host, TimeProvider time)
    {
        Settings = settings;
        _credentials = new(
            folder.ReadCertificates, files => NodeCredentials.Load(files, host, settings.PeerTls, time.GetUtcNow()));
        _keys = new(folder.ReadKeys, KeysIn);
    }

    public event Action? Changed;

    public AccessSettings Settings { get; }

    /// <summary>Set when the node starts.</summary>
    public ILogger Log { get; set; } = NullLogger.Instance;

    public NodeCredentials Credentials => _credentials.Value;

    public SslStreamCertificateContext Certificate => Credentials.Context;

    public ApiKeyTable Keys => _keys.Value.Table;

    /// <summary>The SHA-256 of the access.conf in use, as <c>sha256sum</c> prints it.</summary>
    public string KeysHash => _keys.Value.Hash;

    /// <summary>A file is bad, and its previous version is in use.</summary>
    public bool IsStale => _credentials.IsStale || _keys.IsStale;

    /// <returns>Null without <c>--secure</c>.</returns>
    public static NodeAccess? Of(ActorSystem system) =>
        system.Settings.Setup.Get<NodeAccess>() is { HasValue: true } found ? found.Value : null;

    /// <param name="host">The name that the certificate must have.</param>
    /// <returns>Null without <c>--secure</c>.</returns>
    /// <exception cref="SettingsException">A file is unusable.</exception>
    public static NodeAccess? Load(AccessSettings settings, string host, TimeProvider time) =>
        settings.Folder is { } folder ? new(settings, new SecureFolder(folder, settings), host, time) : null;

    /// <summary>Reads the files. A change takes effect in the second call that sees it.</summary>
    public void Reload(ILogger log) => Reload(_keys.Poll, _credentials.Poll, log);

    /// <summary>Loads the files at once, on any thread, and logs the outcome even if they have not changed.</summary>
    public void ReloadNow() => Reload(_keys.Force, _credentials.Force, Log);

    public void LogKeys(ILogger log) => AccessLog.KeysLoaded(log, KeysHash, Keys.Keys.Count);

    public void LogCertificate(ILogger log) => AccessLog.CertificateLoaded(
        log, Credentials.Certificate.Subject, Credentials.Certificate.SerialNumber,
        CertificateChecks.TextOf(Credentials.FirstToExpire.NotAfter), Credentials.Authorities.Count);

    private void Reload(Func<Action<string>, bool> keys, Func<Action<string>, bool> credentials, ILogger log)
    {
        lock (_reloading)
        {
            if (keys(reason => AccessLog.KeysRejected(log, reason)))
            {
                Changed?.Invoke();
                LogKeys(log);
            }

            if (credentials(reason => AccessLog.CertificateRejected(log, reason)))
            {
                Changed?.Invoke();
                LogCertificate(log);
            }
        }
    }

    private static LoadedKeys KeysIn(SecureFile file) => new(
        new(AccessFile.Parse(ConfigFile.Decode(file.Path, file.Content)).Select(entry => (entry.Sha256, KeyOf(entry)))),
        Convert.ToHexStringLower(SHA256.HashData(file.Content)));

    private static ApiKey KeyOf(AccessEntry entry) => new(entry.Name)
    {
        Read = [.. entry.Read.Select(KeyPrefix.Of)],
        Write = [.. entry.Write.Select(KeyPrefix.Of)],
        Monitor = entry.Monitor,
        Admin = entry.Admin,
    };

    private sealed record LoadedKeys(ApiKeyTable Table, string Hash);
}
