using System.Globalization;
using System.Text;
using KvPlatform;

namespace KvNode.Files;

/// <summary>A small text file whose last line is a checksum.</summary>
/// <param name="whenDamaged">For the error message: what the file records, and how to do without it.</param>
internal abstract class CheckedFile(string path, string whenDamaged)
{
    private const string Checksum = "checksum ";

    /// <summary>The open files of the node that saves it, if any. Nothing is saved once one of them is lost.</summary>
    public HeldFiles? Held { get; init; }

    public string? Load()
    {
        if (!File.Exists(path))
            return null;
        // Copying the file as text may have changed its line endings.
        var content = BusyFiles.ReadText(path).Replace("\r\n", "\n", StringComparison.Ordinal);
        var end = content.LastIndexOf(Checksum, StringComparison.Ordinal);
        return end >= 0 && content[end..] == LineFor(content[..end])
            ? content[..end]
            : throw new InvalidDataException($"{path} is damaged: {whenDamaged}");
    }

    public void Save(string text)
    {
        Held?.ThrowIfLost();
        DiskSync.Replace(path, Encoding.UTF8.GetBytes(text + LineFor(text)));
    }

    private static string LineFor(string text) => string.Create(
        CultureInfo.InvariantCulture, $"{Checksum}{XxHash64.Hash(Encoding.UTF8.GetBytes(text)):x16}\n");
}
