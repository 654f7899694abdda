using System.Diagnostics.CodeAnalysis;

namespace KvCommands.Bulk.Export;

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
        new(ConsoleText.OpenOutput(), start, ClosedPipe.WaitAsync()) { IsTerminal = !Console.IsOutputRedirected };

    /// <returns>Null if the path is a regular file or none, which a rename may replace.</returns>
    public static StreamTarget? OfDevice(string path, ExportState start)
    {
        if (DevicePath.IsStandardOutput(Path.GetFullPath(path)))
            return StandardOutput(start);
        // Even asking whether a named pipe exists would use up its connection.
        if (DevicePath.IsOfWindows(Path.GetFullPath(path)))
            return new(Open(path), start);
        if (!File.Exists(path) || !TryOpen(path, out var file))
            return null;
        var isRegular = file.CanSeek && file.SafeFileHandle.Type == FileHandleType.RegularFile;
        if (!isRegular || DevicePath.IsDescriptor(FileTarget.Resolve(path)))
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

    /// <returns>False for a link that leads nowhere.</returns>
    private static bool TryOpen(string path, [NotNullWhen(true)] out FileStream? file)
    {
        try
        {
            file = Open(path);
        }
        catch (IOException e) when (e is FileNotFoundException or DirectoryNotFoundException)
        {
            file = null;
        }

        return file is not null;
    }

    private static FileStream Open(string path) =>
        new(path, FileMode.Open, FileAccess.Write, FileShare.ReadWrite, bufferSize: 0);

    /// <summary>JSON may hold the characters that change the direction of text; escaped, it means the same.</summary>
    private void Send(byte[] bytes) => stream.Write(IsTerminal ? Encoding.UTF8.GetBytes(Escaping.Page(bytes)) : bytes);
}
