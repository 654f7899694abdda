namespace KvTesting.Processes;

/// <summary>A folder of its own for one test, deleted afterwards.</summary>
public sealed class TestFolder : IDisposable
{
    public string Path { get; } = Directory.CreateTempSubdirectory("kv-cluster-").FullName;

    public void Dispose() => Directory.Delete(Path, recursive: true);
}
