// Packs the Helm chart of a release. Its default image is the one that upload.cake pushes, if any.

using System.Formats.Tar;
using System.IO.Compression;

const string Chart = "deploy/helm/akka-kv";

void PackChart(string version, string image, string folder)
{
    const string Copy = "artifacts/chart";
    CleanDirectory(Copy);
    CopyDirectory(Chart, Copy);
    System.IO.File.WriteAllText($"{Copy}/values.yaml", ChartValuesFor(image));

    // tests/install.sh puts it there.
    const string Installed = "artifacts/tools/bin/helm";
    var helm = FileExists(Installed) ? MakeAbsolute(File(Installed)).FullPath : "helm";
    Require(helm, "package", Copy, "--version", version, "--app-version", version, "--destination", folder);
}

// The tag stays empty, and so follows the chart's appVersion. `helm upgrade --reuse-values` would keep a value.
string ChartValuesFor(string image)
{
    const string Unset = "\n  repository: \"\"";
    if (System.IO.File.ReadAllText($"{Chart}/values.yaml").Split(Unset) is not [var before, var after])
        throw new CakeException($"{Chart}/values.yaml must have exactly one line '{Unset.Trim()}' to take the image.");
    return $"{before}\n  repository: \"{image}\"{after}";
}

bool ChartNamesImage(string package, string image)
{
    using var tar = new TarReader(new GZipStream(System.IO.File.OpenRead(package), CompressionMode.Decompress));
    while (tar.GetNextEntry() is { } entry)
    {
        if (entry.Name == "akka-kv/values.yaml")
            return new StreamReader(entry.DataStream).ReadToEnd() == ChartValuesFor(image);
    }

    return false;
}
