// Publishes what release.cake has gathered. Each step can be repeated, so a failed upload is simply run again.

void UploadRelease()
{
    var version = ReleaseVersion();
    var files = FileExists(Checksums) ? ReleaseFiles() : [];
    if (files.Count == 0 || System.IO.File.ReadAllText(Checksums) != ChecksumsOf(files))
        Refuse($"{ReleaseFolder} is incomplete, or its files have changed. Run ./build.sh release.");
    if (!FileExists($"{ReleaseFolder}/Akka.Kv.{version}.nupkg"))
        Refuse($"{ReleaseFolder} holds another version than {version}. Run ./build.sh release.");
    var (feed, key, image) = (Variable("KV_NUGET_SOURCE"), Variable("KV_NUGET_KEY"), Variable("KV_IMAGE"));
    if ((feed is null) != (key is null))
        Refuse("Only one of KV_NUGET_SOURCE and KV_NUGET_KEY is set. Set both to push the packages, or neither.");

    AttachToRelease(version, [.. files, Checksums]);
    if (feed is null)
        Console.WriteLine("No packages are pushed, since KV_NUGET_SOURCE is not set.");
    else
        PushPackages(version, files, feed, key);
    if (image is null)
        Console.WriteLine("No image is pushed, since KV_IMAGE is not set.");
    else
        PushImage(version, image);
}

// GitHub passes a variable or secret that the owner has not set as an empty one.
string Variable(string name) => EnvironmentVariable(name) is { Length: > 0 } value ? value : null;

void AttachToRelease(string version, string[] files)
{
    var tag = $"v{version}";
    string[] kind = version.Contains('-') ? ["--prerelease"] : [];
    // The owner may have written the release already, and so may an earlier upload.
    if (Run("gh", "release", "view", tag).Exit == 0)
        Require("gh", ["release", "upload", tag, "--clobber", .. files]);
    else
        Require("gh", ["release", "create", tag, "--verify-tag", "--title", tag, "--notes", Notes, .. kind, .. files]);
    Console.WriteLine($"The release {tag} has {files.Length} files.");
}

const string Notes = "CHANGELOG.md lists the changes, and docs/operate/upgrade.md has the steps from each release.";

void PushPackages(string version, List<string> files, string feed, string key)
{
    // The tool's own package points to those of the platforms, and cannot be installed before they are there.
    var packages = files.Where(file => file.EndsWith(".nupkg"))
        .OrderBy(file => file.EndsWith($"/Akka.Kv.{version}.nupkg")).ToList();
    // Each push takes the package's symbols along.
    foreach (var package in packages)
        Require("dotnet", "nuget", "push", package, "--source", feed, "--api-key", key, "--skip-duplicate");
    Console.WriteLine($"{packages.Count} packages are pushed to {feed}.");
}

void PushImage(string version, string image)
{
    Require(
        "docker", "buildx", "build", "--file", "deploy/Dockerfile", "--platform", "linux/amd64,linux/arm64",
        "--build-arg", $"RELEASE={version}", "--tag", $"{image}:{version}", "--push", ".");
    Console.WriteLine($"The image {image}:{version} is pushed.");
}
