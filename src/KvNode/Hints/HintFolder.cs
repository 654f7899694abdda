using KvNode.Files;
using KvPlatform;

namespace KvNode.Hints;

/// <summary>A folder of hint files, created along with its first file.</summary>
internal sealed class HintFolder(string path) : IHintFolder
{
    /// <inheritdoc cref="CheckedFile.Held"/>
    public HeldFiles? Held { get; init; }

    public IReadOnlyList<string> Names() => Guarded(() => Directory.Exists(path)
        ? [.. Directory.EnumerateFiles(path).Select(file => Path.GetFileName(file))]
        : Array.Empty<string>());

    public IHintFile Open(string name) => Guarded(() =>
    {
        Directory.CreateDirectory(path);
        return BusyFiles.Retry(() => new HintFile(Path.Combine(path, name)));
    });

    public void Delete(string name) => Guarded(() =>
    {
        if (Directory.Exists(path))
            BusyFiles.Delete(Path.Combine(path, name));
        return true;
    });

    private T Guarded<T>(Func<T> action)
    {
        try
        {
            Held?.ThrowIfLost();
            return action();
        }
        catch (UnauthorizedAccessException e)
        {
            throw new IOException($"cannot use the hint folder {path}: {e.Message}", e);
        }
    }
}
