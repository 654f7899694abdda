using System.Buffers;
using System.Buffers.Binary;
using System.Runtime.InteropServices;
using System.Security.Cryptography;
using KvNode.Commands.Data;
using KvNode.Commands.Transfer.Formats;

namespace KvNode.Commands.Transfer.Import;

/// <summary>
/// Remembers how many records are done, with a hash of them. A resumed import reads them again and compares. So it
/// works for a pipe, notices any change to what was imported, and lets the user mend the line that stopped it.
/// </summary>
internal sealed class Checkpoints(StateFile<ImportState>? file, ImportSettings settings, Action<string> note)
    : IDisposable
{
    private readonly IncrementalHash _hash = IncrementalHash.CreateHash(HashAlgorithmName.SHA256);

    /// <summary>Collects small records, since each call of the hash is a native one.</summary>
    private readonly ArrayBufferWriter<byte> _pending = new();

    private long _records;
    private ImportState? _reached;
    private bool _cannotSave;

    public bool CanResume => file is { Exists: true };

    /// <summary>Passes over what an earlier run has done, or forgets that run.</summary>
    /// <returns>The number of records passed over.</returns>
    /// <exception cref="CommandFailure">The input or the options differ from that run's.</exception>
    public long Begin(IEnumerator<Item> items, bool resume)
    {
        if (file?.Load() is not { } saved || !resume)
        {
            Keep(state => state.Delete());
            return 0;
        }

        if ((saved.Prefix, saved.NoOverwrite) != (settings.Prefix, settings.NoOverwrite))
        {
            throw CommandFailure.Usage(
                $"The interrupted import had --prefix {Cells.Quote(saved.Prefix)}, "
                + $"{(saved.NoOverwrite ? "with" : "without")} --no-overwrite. "
                + "Give the same, or start over without --resume.");
        }

        while (_records < saved.Records && items.MoveNext())
            Add(items.Current);
        if (Mark() != saved)
        {
            throw new CommandFailure(
                ExitCode.Failure,
                $"The input has changed within the {Progress.Entries(saved.Records)} that the interrupted import had "
                + "done. Nothing was written. Start over without --resume.");
        }

        note($"Resuming after {Progress.Entries(saved.Records)}, which are unchanged.");
        return _records;
    }

    public void Add(Item item)
    {
        _records++;
        if (file is null)
            return;
        foreach (var number in (ReadOnlySpan<long>)[item.Key.Length, item.Value.Length, item.ExpiresAt?.UtcTicks ?? -1])
        {
            BinaryPrimitives.WriteInt64LittleEndian(_pending.GetSpan(sizeof(long)), number);
            _pending.Advance(sizeof(long));
        }

        _pending.Write(MemoryMarshal.AsBytes(item.Key.AsSpan()));
        _pending.Write(item.Value);
        if (_pending.WrittenCount >= 1 << 16)
            HashPending();
    }

    /// <summary>The point after the records that were added so far.</summary>
    public ImportState Mark()
    {
        HashPending();
        return new(settings.Prefix, settings.NoOverwrite, _records, Convert.ToHexString(_hash.GetCurrentHash()));
    }

    /// <summary>The ring has acknowledged everything before the mark.</summary>
    public void Reach(ImportState mark)
    {
        _reached = mark;
        if (file is { IsDue: true })
            Save();
    }

    public void Save()
    {
        if (_reached is { Records: > 0 } reached)
            Keep(state => state.Save(reached));
    }

    public void Finish() => Keep(state => state.Delete());

    public void Dispose() => _hash.Dispose();

    private void HashPending()
    {
        _hash.AppendData(_pending.WrittenSpan);
        _pending.ResetWrittenCount();
    }

    /// <summary>An input in a read-only folder is still imported.</summary>
    private void Keep(Action<StateFile<ImportState>> change)
    {
        if (file is null || _cannotSave)
            return;
        try
        {
            change(file);
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException)
        {
            _cannotSave = true;
            note($"Progress cannot be kept for --resume: {e.Message} To keep it elsewhere, give --state FILE.");
        }
    }
}
