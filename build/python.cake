// Makes the wheel and the source archive of clients/python. Unlike the other packages, they need Python.

using System.Text.RegularExpressions;

// Built from a copy, so that the checkout keeps its pyproject.toml.
void PackPython(string buildVersion, string folder)
{
    var python = PythonThatBuilds();
    var version = PythonVersion(buildVersion);
    var copy = MakeAbsolute(Directory("artifacts/python-build")).FullPath;
    if (DirectoryExists(copy))
        System.IO.Directory.Delete(copy, recursive: true);
    CopyDirectory("clients/python/src/akka_kv", $"{copy}/src/akka_kv");
    CopyFileToDirectory("clients/python/README.md", copy);
    var project = System.IO.File.ReadAllText("clients/python/pyproject.toml");
    System.IO.File.WriteAllText(
        $"{copy}/pyproject.toml", project.Replace("version = \"0.0.0\"", $"version = \"{version}\""));

    // This makes the wheel from the source archive, which proves the archive complete. It downloads nothing.
    Require(python, "-m", "build", "--no-isolation", "--outdir", $"{copy}/dist", copy);

    EnsureDirectoryExists(folder);
    DeleteFiles(GetFiles($"{folder}/akka_kv-*.whl") + GetFiles($"{folder}/akka_kv-*.tar.gz"));
    var wheel = $"akka_kv-{version}-py3-none-any.whl";
    CopyFile($"{copy}/dist/{wheel}", $"{folder}/{wheel}");
    // Older versions of setuptools write the name with a hyphen.
    CopyFile(GetFiles($"{copy}/dist/*.tar.gz").Single(), $"{folder}/akka_kv-{version}.tar.gz");
    Console.WriteLine($"The package for Python is {folder}/{wheel}.");
}

// The version in the form of PEP 440. Commits after a tag count as post-releases of that tag, which keeps their order:
// 1.2.0-rc.1 becomes 1.2.0rc1, and 1.2.0-rc.1.5 becomes 1.2.0rc1.post5.
string PythonVersion(string version)
{
    if (version.Split('+')[0].Split('-', 2) is not [var release, var label])
        return version.Split('+')[0];
    var known = Regex.Match(label, @"^(alpha|beta|rc)\.(\d+)(?:\.(\d+))?$");
    if (!known.Success)
        return $"{release}.dev0+{string.Join('.', Regex.Matches(label.ToLowerInvariant(), "[a-z0-9]+"))}";
    var phase = known.Groups[1].Value switch { "alpha" => "a", "beta" => "b", _ => "rc" };
    var height = known.Groups[3].Success ? $".post{known.Groups[3]}" : "";
    return $"{release}{phase}{known.Groups[2]}{height}";
}

// The python3 on the PATH may not be the one for which the system's packages were installed.
string PythonThatBuilds()
{
    var onPath = OperatingSystem.IsWindows() ? "python" : "python3";
    string[] candidates = Variable("KV_PYTHON") is { } chosen ? [chosen]
        : FileExists("/usr/bin/python3") ? [onPath, "/usr/bin/python3"]
        : [onPath];
    // Not just `build`, which the folder of these scripts would satisfy.
    return candidates.FirstOrDefault(python => Run(python, "-c", "import build.env, setuptools, wheel").Exit == 0)
        ?? throw new CakeException(
            $"{candidates[0]} lacks the packages build, setuptools or wheel. Install them with pip, "
            + "or name another Python in KV_PYTHON.");
}
