using System.Security.Cryptography;
using KvMessages.Access;
using KvNode.Access;

namespace KvNode.Commands.Secure;

/// <summary><c>secure key</c>: edits the folder's <c>access.conf</c>, and copies it to the hosts' folders.</summary>
internal sealed class KeyCommands(AuthorityFolder folder, DateTimeOffset now, TextWriter notes)
{
    public const string Header = "# Hashes and roles of the API keys. See 'akka-kv secure key --help'.\n";

    private const int KeyBits = 256;

    public static (string Key, AccessEntry Entry) Generate(string name, KeyRoles roles)
    {
        if (name.StartsWith('-'))
            throw new SettingsException($"{name} is not an option, and a key's name may not begin with '-'");
        if (AccessFile.NameFault(name) is { } nameFault)
            throw new SettingsException(nameFault);
        if (roles.Read.Concat(roles.Write).Select(AccessFile.PrefixFault).FirstOrDefault(f => f != null) is { } fault)
            throw new SettingsException(fault);
        if (roles is ([], [], false, false))
            throw new SettingsException($"{name} needs a role: --read PREFIX, --write PREFIX, --monitor or --admin");

        var key = RandomNumberGenerator.GetHexString(KeyBits / 4, lowercase: true);
        return (key, new AccessEntry(name, ApiKeyTable.HashOf(key))
        {
            Read = [.. roles.Read.Distinct()],
            Write = [.. roles.Write.Distinct()],
            Monitor = roles.Monitor,
            Admin = roles.Admin,
        });
    }

    /// <param name="lifetime">Null = the key never expires.</param>
    /// <returns>The new API key.</returns>
    public async Task<string> AddAsync(string name, KeyRoles roles, TimeSpan? lifetime)
    {
        if (lifetime < TimeSpan.FromSeconds(1))
            throw new SettingsException("--expires must be at least 1s");
        var (key, entry) = Generate(name, roles);
        entry = entry with { Expires = now + lifetime };
        // Starting from nothing would wipe out the keys that the hosts have.
        if (HostCopies().Any(File.Exists))
            folder.Require(folder.Keys);
        using var change = await FolderChange.BeginAsync(folder.Root);
        var before = File.Exists(folder.Keys) ? File.ReadAllText(folder.Keys) : "";
        var text = string.IsNullOrWhiteSpace(before) ? Header : before;
        if (Parse(text).Any(other => other.Name == name))
            throw new SettingsException($"{folder.Keys} already has a key named {name}; choose another name");

        Commit(change, before, $"{text.TrimEnd()}\n{AccessFile.Format(entry)}\n");
        notes.WriteLine($"Added {name}: {RolesOf(entry)}{ExpiryOf(entry)}. The key is shown only this once.");
        return key;
    }

    public async Task RemoveAsync(string name)
    {
        folder.Require(folder.Keys);
        using var change = await FolderChange.BeginAsync(folder.Root);
        var before = File.ReadAllText(folder.Keys);
        var entries = Parse(before);
        var removed = entries.FirstOrDefault(entry => entry.Name == name)
            ?? throw new SettingsException($"{folder.Keys} has no key named {name}; see 'secure key list'");

        Commit(change, before, AccessFile.Without(before, name));
        notes.WriteLine($"Removed {name}. Each node accepts the key until it has the new file.");
        if (removed.Admin && !entries.Any(entry => entry != removed && entry.Admin && !HasExpired(entry)))
            notes.WriteLine("Warning: that was the last admin key. Make another with 'secure key add NAME --admin'.");
    }

    /// <returns>One line for each key.</returns>
    public IEnumerable<string> List()
    {
        folder.Require(folder.Keys);
        var entries = AccessFile.Read(folder.Keys);
        var width = entries.Select(entry => entry.Name.Length).DefaultIfEmpty().Max();
        return entries.Select(entry => $"{entry.Name.PadRight(width)}  {RolesOf(entry)}{ExpiryOf(entry)}");
    }

    private IReadOnlyList<AccessEntry> Parse(string text) => AccessFile.Parse(new(folder.Keys, text));

    private string[] HostCopies() => [.. folder.HostFolders().Select(path => Path.Combine(path, SecureFolder.Keys))];

    private void Commit(FolderChange change, string before, string after)
    {
        // No edit may leave a file that the nodes would refuse.
        Parse(after);
        var copies = HostCopies();
        var differing = copies.Where(path => File.Exists(path) && File.ReadAllText(path) != before).ToList();
        // The master copy comes last, so that an interrupted command can be repeated.
        foreach (var path in copies.Append(folder.Keys))
            change.Write(path, after);
        change.Commit();

        notes.WriteLine($"{(before == "" ? "Created" : "Updated")} {folder.Keys}"
            + $"{(copies.Length > 0 ? " and each host's folder" : "")}. Copy that file to every node.");
        foreach (var path in differing)
            notes.WriteLine($"Warning: {path} differed from {folder.Keys}, and was replaced.");
        var parent = new AuthorityFolder(Path.GetFullPath(Path.Combine(folder.Root, "..")));
        if (AuthorityFolder.IsHostFolder(folder.Root) && File.Exists(parent.Keys))
            notes.WriteLine($"Warning: this is one host's copy. The next change in {parent.Root} overwrites it.");
    }

    private bool HasExpired(AccessEntry entry) => entry.Expires <= now;

    private string ExpiryOf(AccessEntry entry) => entry.Expires is { } expires
        ? $"; {(HasExpired(entry) ? "expired" : "expires")} on {ApiKey.TextOf(expires)}"
        : "";

    private static string RolesOf(AccessEntry entry)
    {
        string?[] roles =
        [
            entry.Admin ? "admin" : null, entry.Monitor ? "monitor" : null,
            .. entry.Write.Select(prefix => $"write {Shown(prefix)}"),
            .. entry.Read.Select(prefix => $"read {Shown(prefix)}"),
        ];
        return string.Join(", ", roles.OfType<string>().DefaultIfEmpty("no role"));

        static string Shown(string prefix) => prefix == "" ? "everything" : AccessFile.Quote(prefix);
    }
}

internal sealed record KeyRoles(string[] Read, string[] Write, bool Monitor, bool Admin);
