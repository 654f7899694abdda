using KvTesting.Platform;

namespace KvTesting.Processes;

/// <summary>A folder of its own for one test, deleted afterwards.</summary>
public sealed class TestFolder : IDisposable
{
    public string Path { get; } = TestFiles.CreateFolder("kv-cluster-");

    public void Dispose() => TestFiles.DeleteFolder(Path);
}
