namespace KvNode.Access;

/// <summary>One reading of a file. Readings compare by content, since a copy may keep the old size and time.</summary>
/// <param name="failure">Why the file could not be read.</param>
internal sealed class SecureFile(string path, byte[] content, string? failure = null) : IEquatable<SecureFile>
{
    private readonly byte[] _content = content;
    private readonly string? _failure = failure;

    public string Path => path;

    /// <exception cref="SettingsException">The file could not be read.</exception>
    public byte[] Content => _failure is null ? _content : throw Fault(_failure);

    public SettingsException Fault(string message) => new($"{Path}: {message}");

    /// <exception cref="SettingsException">A check has found a fault.</exception>
    public void Require(string? fault)
    {
        if (fault is not null)
            throw Fault(fault);
    }

    public bool Equals(SecureFile? other) =>
        other is not null && _failure == other._failure && _content.AsSpan().SequenceEqual(other._content);

    public override bool Equals(object? obj) => Equals(obj as SecureFile);

    public override int GetHashCode() => _content.Length;
}
