using System.Runtime.InteropServices;
using KvPlatform;

namespace KvNode.Tests.Platform;

public sealed class RocksLibraryTests : IDisposable
{
    private readonly string _folder = Directory.CreateTempSubdirectory("kv-library-").FullName;

    public void Dispose() => Directory.Delete(_folder, recursive: true);

    [Fact]
    public void The_library_of_this_platform_loads() =>
        Assert.Null(RocksLibrary.WhyUnusable(typeof(RocksDbSharp.Native).Assembly));

    [Theory]
    [InlineData("win", Architecture.Arm64, "no build for win-arm64, so run the win-x64 build")]
    [InlineData("win", Architecture.X86, "no build for win-x86, so run the win-x64 build")]
    [InlineData("linux", Architecture.Arm, "no build for linux-arm, so run the node on")]
    [InlineData("freebsd", Architecture.X64, "no build for freebsd-x64, so run the node on")]
    [InlineData("win", Architecture.X64, "rocksdb.dll is missing")]
    [InlineData("osx", Architecture.Arm64, "librocksdb.dylib is missing")]
    [InlineData("linux", Architecture.Arm64, "librocksdb.so is missing")]
    [InlineData("linux-musl", Architecture.Arm64, "librocksdb-musl.so is missing")]
    public void A_platform_without_a_build_is_told_from_a_missing_file(
        string family, Architecture processor, string words) =>
        Assert.Contains(words, RocksLibrary.Explain(new(family, processor), [_folder]));

    [Fact]
    public void A_file_that_does_not_load_gets_one_line()
    {
        File.WriteAllText(Path.Combine(_folder, RocksPlatform.Here.LibraryFile), "no library");

        var message = RocksLibrary.Explain(RocksPlatform.Here, [_folder]);

        Assert.StartsWith("RocksDB's library cannot be loaded (", message);
        Assert.DoesNotContain("\n", message);
    }

    [Fact]
    public void The_reason_is_the_loaders_own() => Assert.Equal(
        "RocksDB's library cannot be loaded (no libgcc_s.so.1), so install libgcc (apk add libgcc).",
        new RocksPlatform("linux-musl", Architecture.X64).Unloadable("Unable to load it: \nno libgcc_s.so.1\n"));
}
