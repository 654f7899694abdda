namespace KvNode.Hints;

/// <summary>A file of a node's hints. All members throw an <see cref="IOException"/> when the disk fails.</summary>
public interface IHintFile : IDisposable
{
    /// <summary>In bytes.</summary>
    long Length { get; }

    /// <summary>Fills the destination; reads fewer bytes only at the end of the file.</summary>
    int Read(long position, Span<byte> destination);

    /// <summary>Hands the bytes to the operating system without syncing them.</summary>
    void Write(long position, ReadOnlySpan<byte> bytes);

    /// <summary>Returns when what was written would survive a loss of power.</summary>
    void Sync();
}
