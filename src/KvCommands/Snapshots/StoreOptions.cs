using KvCommands.Snapshots.Stores;

namespace KvCommands.Snapshots;

/// <summary>The options by which a command finds its snapshots.</summary>
internal static class StoreOptions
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
        Description = "the PEM certificate of the store's private CA [default: $AWS_CA_BUNDLE]",
        HelpName = "FILE",
    };

    public static IReadOnlyList<Option<string>> S3Options { get; } = [Endpoint, Region, Addressing, Authority];

    public static Option<string> Id { get; } =
        new("--id") { Description = "the snapshot [default: the newest complete one]", HelpName = "ID" };

    public static Command AddTo(Command command)
    {
        command.Add(Location);
        foreach (var option in S3Options)
            command.Add(option);
        return command;
    }

    /// <param name="note">Told of an outage that the store is waiting out.</param>
    /// <param name="rereadsKeys">See <see cref="S3Setup.Connect"/>.</param>
    /// <exception cref="CommandFailure">The options are wrong.</exception>
    public static ISnapshotStore Open(ParseResult parsed, Action<string> note, bool rereadsKeys = false) =>
        Open(parsed.GetValue(Location), parsed, note, rereadsKeys);

    /// <inheritdoc cref="Open(ParseResult, Action{string}, bool)"/>
    public static ISnapshotStore Open(string? place, ParseResult parsed, Action<string> note, bool rereadsKeys = false)
        => place switch
        {
            null or "" or "-" =>
                throw CommandFailure.Usage("Name a folder or s3://bucket/path. For a pipe, use export or import."),
            var store when SnapshotNames.IdOf(Path.GetFileName(store.TrimEnd('/'))) is { } id =>
                throw CommandFailure.Usage(
                    $"{id} is one snapshot. Name the place that holds it, and choose it with --id."),
            var store when store.StartsWith(S3Address.Scheme, StringComparison.OrdinalIgnoreCase) =>
                OpenS3(store, parsed, note, rereadsKeys),
            // A mistyped URL must not become a local folder, which a container would lose.
            var store when store.Contains("://", StringComparison.Ordinal)
                || store.StartsWith("s3:", StringComparison.OrdinalIgnoreCase) => throw CommandFailure.Usage(
                "A place is a folder or s3://bucket/path. The URL of an S3-compatible store goes in --s3-endpoint."),
            _ when S3Options.Any(option => parsed.GetValue(option) is not null) =>
                throw CommandFailure.Usage("The --s3 options need a place of the form s3://bucket/path."),
            var store when File.Exists(store) => throw CommandFailure.Usage($"{store} is a file. Name a folder."),
            var store => new FolderStore(store),
        };

    /// <returns>Null for the newest.</returns>
    public static string? IdIn(ParseResult parsed) => parsed.GetValue(Id) is { } id ? CheckId(id) : null;

    public static string CheckId(string id) => SnapshotNames.IsId(id) ? id : throw CommandFailure.Usage(
        $"{Cells.Quote(id)} is not the id of a snapshot. 'akka-kv snapshot list' shows the ids.");

    private static S3Store OpenS3(string store, ParseResult parsed, Action<string> note, bool rereadsKeys)
    {
        var region = parsed.GetValue(Region) ?? Variable("AWS_REGION");
        var address = S3Address.Parse(store, parsed.GetValue(Endpoint), region, parsed.GetValue(Addressing)) with
        {
            AuthorityFile = parsed.GetValue(Authority) ?? Variable("AWS_CA_BUNDLE"),
        };
        var timeout = BulkCommand.TimeoutIn(parsed);
        var retryTimeout = BulkCommand.HasTimeout(parsed) ? timeout : S3Connection.DefaultRetryTimeout;
        var client = S3Setup.Connect(address, rereadsKeys);
        return new(address, new(client, timeout, retryTimeout, note, TimeProvider.System));
    }

    private static string? Variable(string name) =>
        Environment.GetEnvironmentVariable(name) is var value && string.IsNullOrWhiteSpace(value) ? null : value;
}
