// Publishes what release.cake has gathered. Each step skips what is published already, so a failed upload is simply run
// again, even where releases or image tags are immutable.

using System.Text.Json.Nodes;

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
    if (!ChartNamesImage($"{ReleaseFolder}/akka-kv-{version}.tgz", image))
        Refuse("The chart was packed with another value of KV_IMAGE. Run ./build.sh release with the present one.");

    // First, so that no published chart names an image that could not be pushed.
    if (image is null)
        Console.WriteLine("No image is pushed, since KV_IMAGE is not set.");
    else
        PushImage(version, image);
    AttachToRelease($"v{version}", files);
    if (feed is null)
        Console.WriteLine("No packages are pushed, since KV_NUGET_SOURCE is not set.");
    else
        PushPackages(version, files, feed, key);
}

void AttachToRelease(string tag, List<string> files)
{
    // The owner may have written the release already, and so may an earlier upload.
    if (Run("gh", "release", "view", tag, "--json", "isDraft,assets") is not (0, [.., var json]))
    {
        CreateRelease(tag, [.. files, Checksums]);
        return;
    }

    var release = JsonNode.Parse(json);
    var isDraft = (bool)release["isDraft"];
    // By name, since a job that is run again builds archives with other timestamps.
    var attached = release["assets"].AsArray()
        .Where(asset => (string)asset["state"] == "uploaded").Select(asset => $"{ReleaseFolder}/{asset["name"]}");
    if (!isDraft && !files.Append(Checksums).Except(attached).Any())
    {
        Console.WriteLine($"The release {tag} already has its {files.Count + 1} files, which stay as they are.");
        return;
    }

    // The checksums come last, so that a mix of two builds never passes for complete.
    Require("gh", ["release", "upload", tag, "--clobber", .. files]);
    Require("gh", "release", "upload", tag, "--clobber", Checksums);
    Console.WriteLine($"The release {tag} has {files.Count + 1} files.");
    if (isDraft)
        Console.WriteLine($"It is still a draft. To publish it, run: gh release edit {tag} --draft=false");
}

// gh keeps the release a draft until it has all files.
void CreateRelease(string tag, string[] files)
{
    string[] kind = tag.Contains('-') ? ["--prerelease"] : [];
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
    if (Run("docker", "buildx", "imagetools", "inspect", $"{image}:{version}").Exit == 0)
    {
        Console.WriteLine($"The image {image}:{version} is already in the registry, and stays as it is.");
        return;
    }

    Require(
        "docker", "buildx", "build", "--file", "deploy/Dockerfile", "--platform", "linux/amd64,linux/arm64",
        "--build-arg", $"RELEASE={version}", "--tag", $"{image}:{version}", "--push", ".");
    Console.WriteLine($"The image {image}:{version} is pushed.");
}
