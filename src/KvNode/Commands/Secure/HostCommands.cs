using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using KvNode.Access;

namespace KvNode.Commands.Secure;

/// <summary><c>secure init</c> and <c>secure host</c>. Bad input throws <see cref="SettingsException"/>.</summary>
/// <param name="notes">Takes the messages for the operator.</param>
internal sealed class HostCommands(AuthorityFolder folder, DateTimeOffset now, TextWriter notes)
{
    public const int DefaultDays = 730;

    /// <summary>Further names for each certificate.</summary>
    public IReadOnlyList<string> Names
    {
        get;
        init => field = [.. value.Select(name => HostName.Parse(name, allowWildcard: true))];
    } = [];

    public int Days
    {
        get;
        init => field = value >= 1 && value <= CertificateAuthority.Lifetime.Days
            ? value
            : throw new SettingsException($"--days {value}: must be from 1 to {CertificateAuthority.Lifetime.Days}");
    } = DefaultDays;

    /// <returns>The admin API key.</returns>
    public async Task<string> InitAsync(IEnumerable<string> hosts)
    {
        var key = await CreateAsync(FoldersOf(hosts), []);
        notes.WriteLine($"""
            Copy each folder to its host, and start the node there with --secure FOLDER.
            Clients need {folder.Authorities}. Keep {folder.SigningKey} off the nodes.
            The API key "admin" is shown only this once.
            """);
        return key;
    }

    /// <summary>Creates one folder for all pods, and the API keys that the chart itself uses.</summary>
    /// <returns>The admin API key.</returns>
    public async Task<string> InitChartAsync(ChartService service)
    {
        var paths = FoldersOf([service.Nodes]);
        var monitor = new KeyFile(paths[0], "monitor", new([], [], Monitor: true, Admin: false));
        var snapshots = new KeyFile(folder.Root, "snapshots", new([""], [], Monitor: true, Admin: false));
        var key = await CreateAsync(paths, [monitor, snapshots]);
        notes.WriteLine($"""
            Make a Secret of that folder, and name it in the chart's secure.secret.
            For snapshots, put {snapshots.Location} into snapshots.secret as KV_API_KEY.
            Clients need {folder.Authorities}. Keep {folder.SigningKey} out of the cluster.
            The API key "admin" is shown only this once.
            """);
        return key;
    }

    /// <summary>Adds hosts, or renews their certificates with the names that they have.</summary>
    /// <param name="hosts">Null for all that have a folder.</param>
    public async Task IssueAsync(IEnumerable<string>? hosts)
    {
        folder.Require(folder.SigningKey, folder.Authorities, folder.Keys);
        using var change = await FolderChange.BeginAsync(folder.Root);
        var paths = FoldersOf(hosts ?? folder.HostFolders().Select(HostName.OfFolder));
        // A broken edit must not spread to the hosts.
        AccessFile.Read(folder.Keys);
        CommitHosts(
            change, paths, folder.ReadAuthority(), File.ReadAllText(folder.Authorities), File.ReadAllText(folder.Keys));
        notes.WriteLine("Copy each folder to its host. A running node needs no restart.");
    }

    private async Task<string> CreateAsync(string[] paths, KeyFile[] keyFiles)
    {
        string[] created = [.. paths, .. keyFiles.Select(file => file.Location)];
        RefuseExisting(created);
        using var change = await FolderChange.BeginAsync(folder.Root);
        // Another run may have held the lock.
        RefuseExisting(created);

        var admin = KeyCommands.Generate("admin", new([], [], Monitor: false, Admin: true));
        List<AccessEntry> entries = [admin.Entry];
        foreach (var file in keyFiles)
        {
            var (key, entry) = KeyCommands.Generate(file.Name, file.Roles);
            entries.Add(entry);
            change.AddFolder(file.Folder);
            // Without a line break, which would become part of a pod's variable.
            change.Write(file.Location, key);
        }

        var authority = CertificateAuthority.Create(now);
        var keys = KeyCommands.Header + string.Concat(entries.Select(entry => $"{AccessFile.Format(entry)}\n"));
        change.Write(folder.SigningKey, authority.Pem.Key);
        change.Write(folder.Authorities, authority.Pem.Certificate, isPublic: true);
        change.Write(folder.Keys, keys);
        CommitHosts(change, paths, authority, authority.Pem.Certificate, keys);
        return admin.Key;
    }

    private string[] FoldersOf(IEnumerable<string> hosts)
    {
        var names = hosts.Select(host => HostName.Parse(host)).ToList();
        if (names.Count == 0)
            throw new SettingsException($"{folder.Root} has no hosts; name at least one");
        if (names.GroupBy(HostName.Canonical).FirstOrDefault(same => same.Count() > 1) is { } twice)
            throw new SettingsException($"{twice.Key} is listed twice; nodes on one host share its folder");
        string[] paths = [.. names.Select(folder.FolderOf)];
        return paths.Intersect(folder.OwnFiles, StringComparer.OrdinalIgnoreCase).FirstOrDefault() is { } taken
            ? throw new SettingsException($"{taken} is reserved for a file; pass that name with --name")
            : paths;
    }

    private void RefuseExisting(string[] paths)
    {
        if (folder.OwnFiles.Concat(paths).FirstOrDefault(Path.Exists) is { } existing)
        {
            throw new SettingsException($"{existing} already exists, and init overwrites nothing; "
                + "add a host with 'secure host', or a key with 'secure key add'");
        }
    }

    private void CommitHosts(
        FolderChange change, string[] paths, CertificateAuthority authority, string authorities, string keys)
    {
        foreach (var path in paths)
        {
            var node = Issue(authority, path);
            change.AddFolder(path);
            change.Write(Path.Combine(path, SecureFolder.Authorities), authorities, isPublic: true);
            change.Write(Path.Combine(path, SecureFolder.Keys), keys);
            change.Write(Path.Combine(path, SecureFolder.PrivateKey), node.Key);
            change.Write(Path.Combine(path, SecureFolder.Certificate), node.Certificate, isPublic: true);
        }

        change.Commit();
        foreach (var path in paths)
        {
            using var issued = AuthorityFolder.ReadCertificates(Path.Combine(path, SecureFolder.Certificate))[0];
            var end = issued.NotAfter.ToUniversalTime();
            notes.WriteLine($"{path}: valid until {end:yyyy-MM-dd} for {string.Join(", ", NamesIn(issued))}");
            if (end < now.AddDays(Days - 1))
                notes.WriteLine("Warning: the CA expires on that day; replace it with 'secure ca rotate'.");
        }
    }

    private PemPair Issue(CertificateAuthority authority, string path)
    {
        var file = Path.Combine(path, SecureFolder.Certificate);
        var kept = File.Exists(file) ? NamesIn(AuthorityFolder.ReadCertificates(file)[0]) : [];
        string[] names = [HostName.OfFolder(path), .. kept, .. Names];
        try
        {
            return authority.Issue([.. names.Select(HostName.Canonical)], now, TimeSpan.FromDays(Days));
        }
        catch (Exception e) when (e is ArgumentException or CryptographicException)
        {
            throw new SettingsException($"cannot issue {file}: {e.Message}");
        }
    }

    private static IEnumerable<string> NamesIn(X509Certificate2 certificate) => certificate.Extensions
        .OfType<X509SubjectAlternativeNameExtension>()
        .SelectMany(names => names.EnumerateDnsNames().Concat(names.EnumerateIPAddresses().Select(ip => $"{ip}")));

    /// <summary>An API key that is saved instead of printed.</summary>
    private sealed record KeyFile(string Folder, string Name, KeyRoles Roles)
    {
        public string Location => Path.Combine(Folder, $"{Name}.key");
    }
}
