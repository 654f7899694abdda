using KvMessages.Access;
using KvNode.Settings.Hocon;

namespace KvNode.Access;

/// <summary>
/// Reads access.conf as a strict subset of HOCON, in which nothing merges and nothing comes from elsewhere. Errors name
/// the line and never quote it, since it may hold a pasted API key.
/// </summary>
internal sealed class AccessParser
{
    private const string Example = """name { sha256 = "...", read = ["prefix"] }""";

    private static readonly string HashOfNothing = ApiKeyTable.HashOf("");

    private readonly ConfigSource _source;
    private readonly List<Piece> _pieces;
    private readonly IReadOnlyList<Field> _fields;

    /// <exception cref="SettingsException">The text is not valid HOCON.</exception>
    public AccessParser(ConfigSource source)
    {
        // Copying over a file empties it first. That must not revoke every key.
        if (string.IsNullOrWhiteSpace(source.Text))
            throw new SettingsException($"{source.Name}: the file is empty; to allow no API key, write a # comment");
        _source = source with { Text = source.Text.Contains('\n') ? source.Text : source.Text + '\n' };
        var discreet = _source with { OnlyMessage = $"syntax error; expected entries such as {Example}" };
        _pieces = new Scanner(discreet, comments: true).Scan();
        RefuseIndirection();
        _fields = new HoconParser(discreet, _pieces).Parse();
    }

    /// <exception cref="SettingsException">An entry is invalid.</exception>
    public List<AccessEntry> Entries()
    {
        var entries = new List<AccessEntry>();
        var names = new HashSet<string>();
        var hashes = new HashSet<string>();
        foreach (var field in _fields)
        {
            var entry = EntryOf(field);
            if (!names.Add(entry.Name))
                throw Fault(field, "an earlier entry has the same name; rename or remove one");
            if (!hashes.Add(ExpiringHash.Shorten(entry.Sha256)) && entries.Exists(other => HaveSameKey(entry, other)))
                throw Fault(field, "an earlier entry has the same sha256; give each entry its own API key");
            entries.Add(entry);
        }

        return entries;
    }

    /// <summary>The offsets of an entry in a valid text, where no entry has nested braces.</summary>
    public (int Start, int End)? Find(string name) => _fields.FirstOrDefault(field => field.Name == name) is { } found
        ? (found.Start, _pieces.First(piece => piece.Start > found.Start && piece.Is('}')).Start + 1)
        : null;

    private static ValuePart? Only(IEnumerable<ValuePart> value) =>
        value.Where(part => part is not BlankPart).ToList() is [var only] ? only : null;

    /// <summary>Compares as many digits as both have, so that no key is both permanent and expiring.</summary>
    private static bool HaveSameKey(AccessEntry one, AccessEntry other) =>
        one.Sha256.StartsWith(other.Sha256, StringComparison.Ordinal)
        || other.Sha256.StartsWith(one.Sha256, StringComparison.Ordinal);

    private void RefuseIndirection()
    {
        var solid = _pieces.FindAll(piece => piece.Kind != PieceKind.Blank);
        foreach (var (piece, next) in solid.Zip(solid.Skip(1)))
        {
            if (piece.Kind == PieceKind.Reference)
                throw _source.Fault(piece.Start, "substitutions are not allowed; write the value itself");
            if (piece is { Kind: PieceKind.Bare, Text: "include" } && next.Kind is PieceKind.Quoted or PieceKind.Bare)
                throw _source.Fault(piece.Start, "includes are not allowed; keep all entries in this file");
        }
    }

    private AccessEntry EntryOf(Field written)
    {
        if (written.Adds || Only(written.Value) is not ObjectPart body)
            throw Fault(written, $"expected an entry such as {Example}");
        if (AccessFile.NameFault(written.Name) is { } fault)
            throw Fault(written, fault);
        var entry = new AccessEntry(written.Name, "");
        var seen = new HashSet<string>();
        foreach (var field in body.Fields)
        {
            entry = field.Name switch
            {
                "sha256" => WithHash(entry, field),
                "read" => entry with { Read = PrefixesIn(field) },
                "write" => entry with { Write = PrefixesIn(field) },
                "monitor" => entry with { Monitor = SwitchIn(field) },
                "admin" => entry with { Admin = SwitchIn(field) },
                "expires" => throw Fault(field, "the expiry is part of sha256; use 'akka-kv secure key add --expires'"),
                _ => throw Fault(field, "unknown field; an entry has sha256, read, write, monitor and admin"),
            };
            if (field.Adds || !seen.Add(field.Name))
                throw Fault(field, $"{field.Name} must be set only once, with =");
        }

        return entry.Sha256.Length > 0 ? entry : throw Fault(written, "the entry has no sha256");
    }

    private AccessEntry WithHash(AccessEntry entry, Field field)
    {
        var digits = HashIn(field);
        if (!ExpiringHash.IsMarked(digits))
            return entry with { Sha256 = digits };
        return ExpiringHash.Parse(digits) is var (hash, expires)
            ? entry with { Sha256 = hash, Expires = expires }
            : throw Fault(field, $"in sha256, {ExpiringHash.Marker} must be followed by the expiry, as YYYYMMDDhhmmss");
    }

    private string HashIn(Field field)
    {
        if (Only(field.Value) is not TextPart { Text: var text } || !ApiKeyTable.IsHash(text))
            throw Fault(field, "sha256 must be 64 hexadecimal digits, not the key itself: printf %s KEY | sha256sum");
        return text.ToLowerInvariant() is var hash && hash != HashOfNothing
            ? hash
            : throw Fault(field, "sha256 is the hash of an empty key; hash the real one");
    }

    private List<string> PrefixesIn(Field field)
    {
        if (Only(field.Value) is not ListPart list || list.Elements.Any(element => Only(element) is not TextPart))
            throw Fault(field, $"""{field.Name} must be a list of prefixes, as ["a/", "b/"]; [""] grants all keys""");
        var prefixes = list.Elements.Select(element => ((TextPart)Only(element)!).Text).ToList();
        return prefixes.Select(AccessFile.PrefixFault).FirstOrDefault(fault => fault is not null) is { } first
            ? throw Fault(field, first)
            : prefixes;
    }

    private bool SwitchIn(Field field) => (Only(field.Value) as TextPart)?.Text switch
    {
        "true" or "on" or "yes" => true,
        "false" or "off" or "no" => false,
        _ => throw Fault(field, $"{field.Name} must be true or false"),
    };

    private SettingsException Fault(Field field, string message) => _source.Fault(field.Start, message);
}
