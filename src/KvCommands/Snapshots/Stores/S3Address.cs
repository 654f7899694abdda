namespace KvCommands.Snapshots.Stores;

/// <summary>Where in S3 the snapshots lie.</summary>
/// <param name="Root">Begins the key of every object: empty, or ending with a slash.</param>
/// <param name="Endpoint">Null for Amazon's own.</param>
/// <param name="IsPathStyle">The bucket is named in a request's path, rather than in its host.</param>
internal sealed record S3Address(string Bucket, string Root, Uri? Endpoint, string? Region, bool IsPathStyle)
{
    public const string Scheme = "s3://";

    /// <summary>PEM of the only CAs to trust; null for those of the machine.</summary>
    public string? AuthorityFile { get; init; }

    /// <param name="store">Begins with the scheme. Its path is taken literally, without percent-decoding.</param>
    /// <exception cref="CommandFailure">One of them is malformed.</exception>
    public static S3Address Parse(string store, string? endpoint, string? region, string? addressing)
    {
        var names = store[Scheme.Length..].TrimEnd('/').Split('/');
        // Neither the store nor the endpoint is quoted, since either may hold a password.
        if (!IsName(names[0]))
            throw CommandFailure.Usage("The place does not begin with a bucket's name. Write it as s3://bucket/path.");
        if (names.Any(name => name is "" or "." or ".."))
            throw CommandFailure.Usage("A path in S3 must not contain '//', or a folder named '.' or '..'.");
        if (region is not null && !IsName(region))
            throw CommandFailure.Usage($"--s3-region is {Cells.Quote(region)}, but needs a name such as eu-west-1.");
        var root = string.Concat(names[1..].Select(name => $"{name}/"));
        var url = endpoint is null ? null : ParseEndpoint(endpoint);
        return new(names[0], root, url, region, ChoosesPathStyle(addressing, url));
    }

    private static bool ChoosesPathStyle(string? addressing, Uri? endpoint) => addressing switch
    {
        null => endpoint is not null,
        "path" => true,
        "virtual" when endpoint?.HostNameType is UriHostNameType.IPv4 or UriHostNameType.IPv6 =>
            throw CommandFailure.Usage("--s3-addressing virtual needs a host name in --s3-endpoint, not an address."),
        "virtual" => false,
        _ => throw CommandFailure.Usage($"--s3-addressing is {Cells.Quote(addressing)}, but must be path or virtual."),
    };

    private static bool IsName(string text) =>
        text.Length > 0 && text.All(c => char.IsAsciiLetterOrDigit(c) || c is '-' or '.' or '_');

    private static Uri ParseEndpoint(string text) =>
        Uri.TryCreate(text, UriKind.Absolute, out var url)
        && url is { Scheme: "http" or "https", UserInfo: "", Query: "", Fragment: "" }
            ? url
            : throw CommandFailure.Usage(
                "--s3-endpoint needs an HTTP URL without credentials or a query, such as https://s3.example.com.");
}
