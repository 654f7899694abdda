using System.Text;
using KvNode.Commands.Bulk.Formats;
using KvNode.Commands.Data;
using KvNode.Platform;

namespace KvNode.Commands.Bulk.Export;

/// <summary>
/// A pipe or device. The end of the latest line is held back until more follows, so that an export that breaks off
/// ends with a line that import refuses.
/// </summary>
/// <param name="closed">Completes when the reader has gone, for a stream that hides this.</param>
internal sealed class StreamTarget(Stream stream, ExportState start, Task? closed = null) : IExportTarget
{
    private byte[] _held = [];

    public ExportState Start => start;

    public bool IsTerminal { get; private init; }

    public string? Aftermath => _held.Length > 0 ? "The output is incomplete." : null;

    public static StreamTarget StandardOutput(ExportState start) =>
        new(Console.OpenStandardOutput(), start, ClosedPipe.WaitAsync()) { IsTerminal = !Console.IsOutputRedirected };

    /// <returns>Null if the path is a regular file or none, which a rename may replace.</returns>
    public static StreamTarget? OfDevice(string path, ExportState start)
    {
        if (Path.GetFullPath(path) is "/dev/stdout" or "/dev/fd/1")
            return StandardOutput(start);
        if (!File.Exists(path) || (!File.Exists(FileTarget.Resolve(path)) && !IsSystemPath(path)))
            return null;
        var file = new FileStream(path, FileMode.Open, FileAccess.Write, FileShare.ReadWrite, bufferSize: 0);
        if (!file.CanSeek || IsSystemPath(FileTarget.Resolve(path)))
            return new(file, start);
        file.Dispose();
        return null;
    }

    public void Write(ReadOnlySpan<byte> lines, ExportState reached)
    {
        if (closed is { IsCompleted: true })
            throw new IOException("The output was closed before the export was complete.");
        if (lines.IsEmpty)
            return;
        // Without its last brace a line is no JSON, and without its last comma it lacks a column.
        var cut = lines.LastIndexOf((byte)(start.Format == FileFormat.Csv ? ',' : '}'));
        Send([.. _held, .. lines[..cut]]);
        _held = lines[cut..].ToArray();
    }

    public void Complete()
    {
        Send(_held);
        _held = [];
    }

    public void Dispose() => stream.Dispose();

    /// <summary>.NET does not tell the type of a file, and a device such as /dev/null can seek.</summary>
    private static bool IsSystemPath(string path) => Path.GetFullPath(path) is var full
        && (full.StartsWith("/dev/", StringComparison.Ordinal) || full.StartsWith("/proc/", StringComparison.Ordinal))
        && !full.StartsWith("/dev/shm/", StringComparison.Ordinal);

    /// <summary>JSON may hold the characters that change the direction of text; escaped, it means the same.</summary>
    private void Send(byte[] bytes) => stream.Write(IsTerminal ? Encoding.UTF8.GetBytes(Escaping.Page(bytes)) : bytes);
}
