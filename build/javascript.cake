// Makes the npm package of clients/js. Unlike the other packages, it needs Node.js.

// Built from a copy, so that the checkout keeps its package.json and its node_modules.
void PackJavaScript(string version, string folder)
{
    var copy = MakeAbsolute(Directory("artifacts/js-build")).FullPath;
    if (DirectoryExists(copy))
        System.IO.Directory.Delete(copy, recursive: true);
    CopyDirectory("clients/js/src", $"{copy}/src");
    CopyDirectory("clients/js/scripts", $"{copy}/scripts");
    CopyFiles(GetFiles("clients/js/*.json") + GetFiles("clients/js/*.md"), copy);

    Npm("ci", "--ignore-scripts", "--prefer-offline", "--include=dev", "--no-audit", "--no-fund");
    Npm("pkg", "set", $"version={version}");
    Npm("pack", copy, "--pack-destination", copy);

    EnsureDirectoryExists(folder);
    DeleteFiles($"{folder}/akka-kv-js-*.tgz");
    // npm's own name for the file is that of the Helm chart.
    var tarball = $"{folder}/akka-kv-js-{version}.tgz";
    CopyFile($"{copy}/akka-kv-{version}.tgz", tarball);
    Console.WriteLine($"The package for Node.js is {tarball}.");

    void Npm(params string[] arguments)
    {
        // On Windows, npm is a script.
        if (OperatingSystem.IsWindows())
            Require("cmd", ["/c", "npm", .. arguments, "--prefix", copy]);
        else
            Require("npm", [.. arguments, "--prefix", copy]);
    }
}

// The version that the .NET packages of this commit get.
string PackageVersion()
{
    if (Variable("MinVerVersionOverride") is { } version)
        return version;
    var (exit, output) = DotNet(
        ["msbuild", "src/Pbm", "-restore", "-target:MinVer", "-getProperty:Version", "-nodeReuse:false"]);
    return exit == 0 ? output[^1] : throw new CakeException($"The version is unknown:\n{string.Join("\n", output)}");
}
