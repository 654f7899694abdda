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

    private static readonly Option<string> Addressing = new("--s3-addressing")
    {
        Description = "whether the bucket is named in the path or the host [default: path with --s3-endpoint]",
        HelpName = "path|virtual",
    };

    private static readonly Option<string> Authority = new("--s3-ca")
    {
        Description = "the PEM certificate of the store's private authority [default: $AWS_CA_BUNDLE]",
        HelpName = "FILE",
    };

    private static readonly Option<string>[] S3Options = [Endpoint, Region, Addressing, Authority];

    public static Option<string> Id { get; } =
        new("--id") { Description = "the snapshot [default: the newest complete one]", HelpName = "ID" };

    public static Command AddTo(Command command)
    {
        command.Add(Location);
        foreach (var option in S3Options)
            command.Add(option);
        return command;
    }

    /// <param name="note">Told of an outage that the place is waiting out.</param>
    /// <exception cref="CommandFailure">The options are wrong.</exception>
    public static ISnapshotPlace Open(ParseResult parsed, Action<string> note) => parsed.GetValue(Location) switch
    {
        null or "" or "-" =>
            throw CommandFailure.Usage("Name a folder or s3://bucket/path. For a pipe, use export or import."),
        var place when Path.GetFileName(place.TrimEnd('/')) is var id && SnapshotNames.IsId(id) =>
            throw CommandFailure.Usage($"{id} is one snapshot. Name the place that holds it, and choose it with --id."),
        var place when place.StartsWith(S3Address.Scheme, StringComparison.OrdinalIgnoreCase) =>
            OpenS3(place, parsed, note),
        // A mistyped URL must not become a local folder, which a container would lose.
        var place when place.Contains("://", StringComparison.Ordinal)
            || place.StartsWith("s3:", StringComparison.OrdinalIgnoreCase) => throw CommandFailure.Usage(
            "A place is a folder or s3://bucket/path. The URL of an S3-compatible store goes in --s3-endpoint."),
        _ when S3Options.Any(option => parsed.GetValue(option) is not null) =>
            throw CommandFailure.Usage("The --s3 options need a place of the form s3://bucket/path."),
        var place when File.Exists(place) => throw CommandFailure.Usage($"{place} is a file. Name a folder."),
        var place => new FolderPlace(place),
    };

    /// <returns>Null for the newest.</returns>
    public static string? IdIn(ParseResult parsed) => parsed.GetValue(Id) is { } id ? CheckId(id) : null;

    public static string CheckId(string id) => SnapshotNames.IsId(id) ? id : throw CommandFailure.Usage(
        $"{Cells.Quote(id)} is not the id of a snapshot. 'akka-kv snapshot list' shows the ids.");

    private static S3Place OpenS3(string place, ParseResult parsed, Action<string> note)
    {
        var region = parsed.GetValue(Region) ?? Variable("AWS_REGION");
        var address = S3Address.Parse(place, parsed.GetValue(Endpoint), region, parsed.GetValue(Addressing)) with
        {
            AuthorityFile = parsed.GetValue(Authority) ?? Variable("AWS_CA_BUNDLE"),
        };
        var timeout = BulkCommand.TimeoutIn(parsed);
        var patience = BulkCommand.HasTimeout(parsed) ? timeout : S3Connection.DefaultPatience;
        return new(address, new(S3Setup.Connect(address), timeout, patience, note, TimeProvider.System));
    }

    private static string? Variable(string name) =>
        Environment.GetEnvironmentVariable(name) is var value && string.IsNullOrWhiteSpace(value) ? null : value;
}
