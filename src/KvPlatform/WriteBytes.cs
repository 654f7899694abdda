namespace KvPlatform;

/// <summary>Blocks until the bytes are written, or the stream fails.</summary>
/// <returns>How many were written.</returns>
internal delegate int WriteBytes(ReadOnlySpan<byte> bytes);
