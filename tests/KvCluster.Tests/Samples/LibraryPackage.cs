using System.IO.Compression;
using System.Xml.Linq;

namespace KvCluster.Tests.Samples;

/// <summary>Opens what <c>./build.sh pack</c> has made of a library.</summary>
internal static class LibraryPackage
{
    public static string Folder => Path.Combine(Repository.Root, "artifacts", "packages") is var folder
        && Directory.Exists(folder)
            ? folder
            : throw new InvalidOperationException($"{folder} is missing: ./build.sh pack makes it");

    public static ZipArchive Open(string id, string extension = "nupkg") =>
        ZipFile.OpenRead(Assert.Single(Directory.GetFiles(Folder, $"{id}.*.{extension}")));

    public static Stream Read(this ZipArchive package, string path) =>
        Assert.Single(package.Entries, entry => entry.FullName == path).Open();

    /// <summary>The elements of an XML file that have this name, in any namespace.</summary>
    public static List<XElement> Elements(this ZipArchive package, string path, string name)
    {
        using var xml = package.Read(path);
        return [.. XDocument.Load(xml).Descendants().Where(element => element.Name.LocalName == name)];
    }
}
