// Gathers the files of a release. upload.cake publishes them.

using System.Security.Cryptography;
using System.Text.RegularExpressions;

const string ReleaseFolder = "artifacts/release";
const string Checksums = ReleaseFolder + "/SHA256SUMS";

// The version in the commit's tag. Ends the build unless the checkout is exactly one tagged version.
string ReleaseVersion()
{
    var tags = Git("tag", "--points-at", "HEAD", "--list", "v*");
    if (tags.Count == 0)
        Refuse("This commit has no version tag. Give it one, as in: git tag v1.2.0");
    if (tags.Count > 1)
        Refuse($"This commit has {tags.Count} version tags: {string.Join(", ", tags)}. Delete all but one.");
    if (!Regex.IsMatch(tags[0], @"^v(0|[1-9]\d*)(\.(0|[1-9]\d*)){2}(-[0-9A-Za-z-]+(\.[0-9A-Za-z-]+)*)?$"))
        Refuse($"The tag {tags[0]} is not a version. Use one like v1.2.0 or v1.2.0-rc.1.");
    if (Git("status", "--porcelain") is [var first, ..] changes)
    {
        Refuse($"The checkout differs from {tags[0]} in {changes.Count} of its files, such as {first[3..]}. "
            + "Remove the changes, or commit them and move the tag.");
    }

    return tags[0][1..];
}

List<string> Git(params string[] arguments)
{
    var (exit, output) = Run("git", arguments);
    if (exit != 0)
        Refuse($"A release is made from a git checkout, but git says: {string.Join("\n", output)}");
    return output;
}

void PackRelease()
{
    var version = ReleaseVersion();
    // First, so that a missing helm, npm or Python, or a broken link, is reported before the long steps.
    CleanDirectory(ReleaseFolder);
    PackChart(version, Variable("KV_IMAGE"), ReleaseFolder);
    PackJavaScript(version, ReleaseFolder);
    PackPython(version, ReleaseFolder);
    PackGo(version, ReleaseFolder);
    PackSite(version, ReleaseFolder);

    Publish("KvNode", PublishedNode);
    Pack();
    CopyFiles($"{Packages}/*.*nupkg", ReleaseFolder);
    foreach (var platform in nativeLibraries.Keys)
        CopyFileToDirectory(PackArchive(platform), ReleaseFolder);

    var files = ReleaseFiles();
    var pythonFiles = $"{ReleaseFolder}/akka_kv-{PythonVersion(version)}";
    if (files.FirstOrDefault(file => !file.Contains(version) && !file.StartsWith(pythonFiles)) is { } other)
        throw new CakeException($"{other} is not of version {version}. Is the variable MinVerVersionOverride set?");
    // Last, since it marks the folder as complete.
    System.IO.File.WriteAllText(Checksums, ChecksumsOf(files));
    Console.WriteLine($"{ReleaseFolder} has {files.Count} files of version {version}, and their checksums.");
}

// GitHub passes a variable or secret that the owner has not set as an empty one.
string Variable(string name) => EnvironmentVariable(name) is { Length: > 0 } value ? value : null;

List<string> ReleaseFiles() => System.IO.Directory.GetFiles(ReleaseFolder)
    .Select(file => $"{ReleaseFolder}/{System.IO.Path.GetFileName(file)}")
    .Where(file => file != Checksums).Order(StringComparer.Ordinal).ToList();

// As `sha256sum --check` reads them.
string ChecksumsOf(IEnumerable<string> files) => string.Concat(files.Select(file =>
{
    using var content = System.IO.File.OpenRead(file);
    return $"{Convert.ToHexString(SHA256.HashData(content)).ToLowerInvariant()}  {System.IO.Path.GetFileName(file)}\n";
}));
