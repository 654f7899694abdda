using System.CommandLine;
using KvNode.Commands.Bulk;
using KvNode.Commands.Bulk.Formats;
using KvNode.Commands.Data;
using KvNode.Commands.Snapshots.Layout;
using KvNode.Commands.Snapshots.Places;

namespace KvNode.Commands.Snapshots;

/// <summary>The options by which a command finds its snapshots.</summary>
internal static class PlaceOptions
{
    private static readonly Argument<string> Location = new("place") { Description = "a folder, or s3://bucket/path" };

    private static readonly Option<string> Endpoint = new("--s3-endpoint")
    {
        Description = "an S3-compatible store; keys go in $AWS_ACCESS_KEY_ID and $AWS_SECRET_ACCESS_KEY",
        HelpName = "URL",
    };

    private static readonly Option<string> Region =
        new("--s3-region") { Description = "the bucket's region [default: $AWS_REGION]", HelpName = "NAME" };

    public static Option<string> Id { get; } =
        new("--id") { Description = "the snapshot [default: the newest complete one]", HelpName = "ID" };

    public static Command AddTo(Command command)
    {
        command.Add(Location);
        command.Add(Endpoint);
        command.Add(Region);
        return command;
    }

    /// <exception cref="CommandFailure">The options are wrong.</exception>
    public static ISnapshotPlace Open(ParseResult parsed) => parsed.GetRequiredValue(Location) switch
    {
        "" or "-" => throw CommandFailure.Usage("Name a folder or s3://bucket/path. For a pipe, use export or import."),
        var place when Path.GetFileName(place.TrimEnd('/')) is var id && SnapshotNames.IsId(id) =>
            throw CommandFailure.Usage($"{id} is one snapshot. Name the place that holds it, and choose it with --id."),
        var place when place.StartsWith(S3Address.Scheme, StringComparison.OrdinalIgnoreCase) => OpenS3(place, parsed),
        // A mistyped URL must not become a local folder, which a container would lose.
        var place when place.Contains("://", StringComparison.Ordinal)
            || place.StartsWith("s3:", StringComparison.OrdinalIgnoreCase) => throw CommandFailure.Usage(
            "A place is a folder or s3://bucket/path. The URL of an S3-compatible store goes in --s3-endpoint."),
        _ when (parsed.GetValue(Endpoint) ?? parsed.GetValue(Region)) is not null =>
            throw CommandFailure.Usage("--s3-endpoint and --s3-region need a place of the form s3://bucket/path."),
        var place when File.Exists(place) => throw CommandFailure.Usage($"{place} is a file. Name a folder."),
        var place => new FolderPlace(place),
    };

    /// <returns>Null for the newest.</returns>
    public static string? IdIn(ParseResult parsed) => parsed.GetValue(Id) switch
    {
        { } id when !SnapshotNames.IsId(id) => throw CommandFailure.Usage(
            $"{Cells.Quote(id)} is not the id of a snapshot. 'akka-kv snapshot list' shows the ids."),
        var id => id,
    };

    private static S3Place OpenS3(string place, ParseResult parsed)
    {
        var region = parsed.GetValue(Region)
            ?? (Environment.GetEnvironmentVariable("AWS_REGION") is { Length: > 0 } usual ? usual : null);
        var address = S3Address.Parse(place, parsed.GetValue(Endpoint), region);
        return new(address, new(address, BulkCommand.TimeoutIn(parsed), TimeProvider.System));
    }
}
