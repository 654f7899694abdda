namespace KvSimulation.Storage;

/// <summary>Names and contents of simulated files.</summary>
internal sealed class HintFiles
{
    private readonly Dictionary<string, (byte[] Buffer, int Length)> _contents = new(StringComparer.Ordinal);

    public IReadOnlyCollection<string> Names => _contents.Keys;

    public HintFiles Copy()
    {
        var copy = new HintFiles();
        foreach (var (name, (buffer, length)) in _contents)
            copy._contents[name] = ([.. buffer.AsSpan(0, length)], length);
        return copy;
    }

    /// <summary>Nothing when there is no such file.</summary>
    public ReadOnlySpan<byte> Read(string name) =>
        _contents.TryGetValue(name, out var content) ? content.Buffer.AsSpan(0, content.Length) : default;

    /// <summary>Makes the file when it is not there; between its end and the position there will be zeros.</summary>
    public void Write(string name, int position, byte[] bytes)
    {
        var (buffer, length) = _contents.GetValueOrDefault(name, ([], 0));
        var end = position + bytes.Length;
        if (end > buffer.Length)
            Array.Resize(ref buffer, Math.Max(end, 2 * buffer.Length));
        bytes.CopyTo(buffer, position);
        _contents[name] = (buffer, Math.Max(length, end));
    }

    public void Delete(string name) => _contents.Remove(name);
}
