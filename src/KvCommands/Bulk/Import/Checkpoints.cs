using System.Buffers;
using System.Buffers.Binary;
using System.Runtime.InteropServices;
using System.Security.Cryptography;

namespace KvCommands.Bulk.Import;

/// <summary>
/// Remembers how many records are done, with a hash of them. A resumed import reads them again and compares. So it
/// works for a pipe, notices any change to what was imported, and lets the user fix the line that stopped it.
/// A dry run reads the state, and leaves it as it is.
/// </summary>
internal sealed class Checkpoints(
    StateFile<ImportState>? file, ImportSettings settings, RingProbe probe, Action<string> note, TimeProvider time)
    : IDisposable
{
    private readonly LatePuts _latePuts = new(probe, settings, note, time);
    private readonly IncrementalHash _hash = IncrementalHash.CreateHash(HashAlgorithmName.SHA256);

    /// <summary>Collects small records, since each call of the hash is a native one.</summary>
    private readonly ArrayBufferWriter<byte> _pending = new();

    private long _records;
    private ImportState? _state;
    private bool _cannotSave;

    /// <summary>A snapshot's id and checksums already vouch for its values.</summary>
    private bool _omitsValues = settings.Snapshot is not null;

    public bool CanResume => file is { Exists: true };

    /// <inheritdoc cref="ImportState.Taken"/>
    public long Taken => _state?.Taken ?? 0;

    /// <summary>Passes over what an earlier run has done, or forgets that run.</summary>
    /// <returns>The number of records passed over.</returns>
    /// <exception cref="CommandFailure">That run cannot be continued, or not yet.</exception>
    public async Task<long> BeginAsync(IAsyncEnumerator<Item> items, bool resume)
    {
        var saved = file?.Load();
        if (settings.AssumeStopped && !settings.IsDryRun)
            await _latePuts.AssumeStoppedAsync(probe.Nodes.Union(saved?.Ring.Nodes ?? []));
        if (file is null)
            return 0;
        var ring = await probe.IdentifyAsync();
        if (saved is not null && resume)
        {
            CheckOptions(saved);
            ring = ring.Continue(saved.Ring);
            _omitsValues = saved.OmitsValues;
        }

        // Starting over does not take the earlier run's puts back.
        if (saved is { InDoubt: true } && ring.IsSameRingAs(saved.Ring) && !settings.IsDryRun)
            await _latePuts.RuleOutAsync(saved.Ring.Nodes);
        if (saved is not null && resume)
            await PassOverAsync(items, saved.Done);

        // On disk before the first put, since the process may be killed while a node holds that.
        _state = new(
            settings.Prefix, settings.NoOverwrite, ring, Mark(), InDoubt: true, settings.Snapshot)
        {
            OmitsValues = _omitsValues,
            Keys = settings.Keys,
            ExpectsNoKeys = settings.ExpectsNoKeys,
            Taken = resume ? saved?.Taken ?? 0 : 0,
        };
        Save();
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
        if (!_omitsValues)
            _pending.Write(item.Value);
        if (_pending.WrittenCount >= 1 << 16)
            HashPending();
    }

    /// <summary>The point after the records that were added so far.</summary>
    public ImportPosition Mark()
    {
        HashPending();
        return new(_records, Convert.ToHexString(_hash.GetCurrentHash()));
    }

    /// <summary>The ring has acknowledged everything before the mark.</summary>
    public void Reach(ImportPosition mark, long taken)
    {
        if (_state is not { } before)
            return;
        _state = before with { Done = mark, Taken = taken };
        if (before.Done.Records == 0 || file is { IsDue: true })
            Save();
    }

    /// <summary>A failure is only reported, so that an input in a read-only folder is still imported.</summary>
    public void Save()
    {
        if (file is null || _state is null || _cannotSave || settings.IsDryRun)
            return;
        try
        {
            file.Save(_state);
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException)
        {
            _cannotSave = true;
            note($"Cannot save progress for --resume: {e.Message} To save it elsewhere, give --state FILE.");
        }
    }

    /// <summary>The import ends early, and the outcome of each of its puts is known.</summary>
    /// <param name="hasWritten">A run that expects no keys could then not simply be repeated.</param>
    public void Settle(bool hasWritten)
    {
        var isNeeded = _state is { Done.Records: > 0 } || (hasWritten && settings.ExpectsNoKeys == true);
        _state = isNeeded && _state is not null ? _state with { InDoubt = false } : null;
        if (_state is null)
            Finish();
        else
            Save();
    }

    /// <exception cref="CommandFailure">A node may still hold a put of this run.</exception>
    public Task RuleOutLatePutsAsync() => _latePuts.RuleOutAsync(probe.Nodes);

    /// <summary>Removes the state even after a failed save, which leaves the one before it in place.</summary>
    public void Finish()
    {
        if (file is null || settings.IsDryRun)
            return;
        try
        {
            file.Delete();
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException)
        {
            note($"Cannot remove {file.Path}: {e.Message} Remove that file yourself. Otherwise a later --resume "
                + "writes the entries again, and may overwrite newer values.");
        }
    }

    public void Dispose() => _hash.Dispose();

    private void CheckOptions(ImportState saved)
    {
        if (saved.Snapshot != settings.Snapshot)
        {
            throw CommandFailure.Usage(
                $"The interrupted run was {(saved.Snapshot is { } id ? $"a restore with --id {id}" : "an import")}. "
                + "Repeat that command, or start over without --resume.");
        }

        if (!(saved.Keys ?? []).SequenceEqual(settings.Keys ?? [], StringComparer.Ordinal))
        {
            throw CommandFailure.Usage(
                $"The interrupted restore had {(saved.Keys is null ? "no --key" : "other keys in --key")}. "
                + "Use the same options, or start over without --resume.");
        }

        if ((saved.Prefix, saved.NoOverwrite) != (settings.Prefix, settings.NoOverwrite))
        {
            throw CommandFailure.Usage(
                $"The interrupted {settings.Wording.Noun} had --prefix {Cells.Quote(saved.Prefix)}, "
                + $"{(saved.NoOverwrite ? "with" : "without")} --no-overwrite. "
                + "Use the same options, or start over without --resume.");
        }

        if (saved.ExpectsNoKeys is { } expected && expected != settings.ExpectsNoKeys)
        {
            throw CommandFailure.Usage(
                $"The interrupted restore ran {(expected ? "without" : "with")} --overwrite. "
                + "Use the same options, or start over without --resume.");
        }
    }

    private async Task PassOverAsync(IAsyncEnumerator<Item> items, ImportPosition done)
    {
        while (_records < done.Records && await items.MoveNextAsync())
            Add(items.Current);
        if (Mark() != done)
        {
            throw new CommandFailure(
                ExitCode.Failure,
                $"The input has changed within the {Progress.Entries(done.Records)} that the interrupted import had "
                + "done. Nothing was written. Start over without --resume.");
        }

        if (done.Records > 0)
            note($"Resuming after {Progress.Entries(done.Records)}, which are unchanged.");
    }

    private void HashPending()
    {
        _hash.AppendData(_pending.WrittenSpan);
        _pending.ResetWrittenCount();
    }
}
