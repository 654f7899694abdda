namespace KvCluster.Tests.Samples;

[Needs(Need.Packages)]
public sealed class PortableNodeTests
{
    /// <summary>RocksDB keeps its build for musl beside the one for glibc.</summary>
    private static readonly string[] NativeLibraries =
    [
        "linux-x64/native/librocksdb.so", "linux-x64/native/libe_sqlite3.so",
        "linux-arm64/native/librocksdb.so", "linux-arm64/native/libe_sqlite3.so",
        "linux-x64/native/librocksdb-musl.so", "linux-musl-x64/native/libe_sqlite3.so",
        "win-x64/native/rocksdb.dll", "win-x64/native/e_sqlite3.dll",
        "osx-arm64/native/librocksdb.dylib", "osx-arm64/native/libe_sqlite3.dylib",
    ];

    [Theory]
    [InlineData("Akka.Kv.any")]
    [InlineData("Akka.Kv.Testing")]
    public void A_portable_node_has_the_native_libraries_of_every_platform(string id)
    {
        using var package = LibraryPackage.Open(id);
        var packed = package.Entries.Select(entry => entry.FullName.Split("/runtimes/")[^1]);

        Assert.Empty(NativeLibraries.Except(packed));
    }
}
