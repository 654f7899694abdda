using System.CommandLine;
using System.CommandLine.Parsing;
using KvCommands.Snapshots;
using KvCommands.Snapshots.Layout;
using KvNode.Backup;
using KvNode.Files;
using KvNode.Hosting;

namespace KvNode.Commands;

/// <summary><c>--restore</c>, and the options that choose a snapshot for it.</summary>
internal static class RestoreOptions
{
    /// <summary>As an id, it chooses what the default does, but says for certain that snapshots are meant.</summary>
    private const string Newest = "newest";

    private static readonly Option<string> OfNode = new("--restore")
    {
        Description = "create a new ring from the snapshots in this folder or s3://bucket/path, or restore this node "
            + "backup; either happens only if the data folder is empty",
        HelpName = "PLACE",
    };

    private static readonly Option<string> OfLocalRing = new("--restore")
    {
        Description = "create the ring from the snapshots in this folder or s3://bucket/path, if the ring is new",
        HelpName = "PLACE",
    };

    private static readonly Option<string> Id = new("--id")
    {
        Description = $"the snapshot for --restore, or {Newest} for the newest complete one [default: {Newest}]",
        HelpName = "ID",
    };

    private static readonly Option<DateTimeOffset?> At = PointOption.Create("load");

    private static readonly Option<bool> AllowLowerTokens = new("--allow-lower-tokens")
    {
        Description = "load a snapshot that is ahead of this machine's clock; fencing tokens go backwards",
        Arity = ArgumentArity.Zero,
    };

    private static readonly Option[] OfSnapshots = [Id, At, AllowLowerTokens, .. StoreOptions.S3Options];

    public static void AddToRun(Command run) => Add(run, OfNode);

    public static void AddToLocal(Command local) => Add(local, OfLocalRing);

    /// <returns>Null without <c>--restore</c>.</returns>
    public static RestoreSource? SourceIn(ParseResult parsed)
    {
        if (parsed.GetValue(OfNode) is not { } place)
            return null;
        var isCertain = Given(parsed.CommandResult).Any() || NamesSnapshots(place);
        var id = parsed.GetValue(Id);
        var snapshots = new SnapshotSource(place, id == Newest ? null : id, parsed.GetValue(At), parsed)
        {
            IsCertain = isCertain,
            AllowsLowerTokens = parsed.GetValue(AllowLowerTokens),
        };
        return new RestoreSource(place, IsBackup(place) ? null : snapshots);
    }

    /// <summary>The options that <c>local</c> passes on to its nodes.</summary>
    public static string[] ArgumentsIn(ParseResult parsed) => parsed.GetValue(OfLocalRing) is { } place
        ?
        [
            $"{OfNode.Name}={place}",
            .. Given(parsed.CommandResult).Select(
                given => given.Tokens is [var value] ? $"{given.Option.Name}={value.Value}" : given.Option.Name),
        ]
        : [];

    private static void Add(Command command, Option<string> restore)
    {
        foreach (var option in OfSnapshots.Prepend(restore))
            command.Add(option);
        command.Validators.Add(given =>
        {
            if (WhyWrong(given, restore) is { } fault)
                given.AddError(fault);
        });
    }

    private static string? WhyWrong(CommandResult given, Option<string> restore)
    {
        var option = Given(given).FirstOrDefault()?.Option.Name;
        var id = given.GetResult(Id)?.Tokens is [var token] ? token.Value : null;
        return given.GetResult(restore)?.Tokens switch
        {
            null when option is not null => $"{option} needs --restore",
            [{ Value: "" }] => "--restore needs a place, but its value is empty",
            [var place] when IsBackup(place.Value) && restore == OfLocalRing =>
                $"{place.Value} is the backup of one node. Name a place with snapshots",
            [var place] when IsBackup(place.Value) && option is not null =>
                $"{option} is for snapshots, but {place.Value} is a node backup",
            _ when id is not (null or Newest) && !SnapshotNames.IsId(id) =>
                $"'{id}' is not the id of a snapshot. 'akka-kv snapshot list' shows the ids",
            _ => null,
        };
    }

    private static IEnumerable<OptionResult> Given(CommandResult command) =>
        OfSnapshots.Select(command.GetResult).OfType<OptionResult>().Where(result => !result.Implicit);

    /// <summary>An unfinished backup has no manifest yet.</summary>
    private static bool IsBackup(string place) =>
        File.Exists(Path.Combine(place, BackupManifest.FileName)) || new FolderFiles(place).HasData;

    /// <summary>The folder of a single snapshot counts too, so that it gets the right advice.</summary>
    private static bool NamesSnapshots(string place) =>
        place.Contains("://", StringComparison.Ordinal) || IsSnapshot(place)
        || (Directory.Exists(place)
            && Directory.EnumerateDirectories(place, "*", new EnumerationOptions()).Any(IsSnapshot));

    private static bool IsSnapshot(string folder) =>
        SnapshotNames.IsId(Path.GetFileName(Path.TrimEndingDirectorySeparator(folder)));
}
