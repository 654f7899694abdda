using System.Collections.Concurrent;
using KvCommands.Tests.Model.Time;

namespace KvCommands.Tests.Model.Store;

/// <summary>The files of a place.</summary>
internal sealed class Bucket(Conditions conditions, Scheduler scheduler)
{
    private readonly ConcurrentDictionary<(string Folder, string Name), Stored> _files = new();

    /// <summary>Gets the folder, name and content of each file that appears.</summary>
    public event Action<string, string, byte[]>? Written;

    /// <summary>Gets the snapshot of each deletion that is asked for, and when the command listed it.</summary>
    public event Action<string, DateTimeOffset>? Deleting;

    public DateTimeOffset Now => scheduler.Now;

    public Conditions Conditions => conditions;

    /// <summary>As in S3, or else as in a folder.</summary>
    public bool MayApplyLate { get; init; }

    /// <summary>How far its clock is ahead.</summary>
    public TimeSpan ClockError { get; set; }

    public bool WasDamaged { get; private set; }

    public IReadOnlyList<string> Folders() =>
        [.. _files.Select(file => file.Key.Folder).Distinct().Order(StringComparer.Ordinal)];

    public IReadOnlyList<StoredFile> Files(string folder) =>
    [
        .. _files.Where(file => file.Key.Folder == folder).OrderBy(file => file.Key.Name, StringComparer.Ordinal)
            .Select(file => new StoredFile(file.Key.Name, file.Value.Bytes.Length, file.Value.At + ClockError)),
    ];

    public byte[]? Read(string folder, string name) => _files.GetValueOrDefault((folder, name))?.Bytes;

    public bool IsIntact(string folder, string name) => _files.GetValueOrDefault((folder, name)) is { IsCut: false };

    public void Write(string folder, string name, byte[] content)
    {
        _files[(folder, name)] = new(content, scheduler.Now, IsCut: false);
        Written?.Invoke(folder, name, content);
    }

    public void Announce(string id, DateTimeOffset listedAt) => Deleting?.Invoke(id, listedAt);

    public void Delete(string folder, string name) => _files.TryRemove((folder, name), out _);

    public void CutInHalf(string folder, string name)
    {
        WasDamaged = true;
        if (Read(folder, name) is { } bytes)
            _files[(folder, name)] = new(bytes[..(bytes.Length / 2)], scheduler.Now, IsCut: true);
    }

    private sealed record Stored(byte[] Bytes, DateTimeOffset At, bool IsCut);
}
