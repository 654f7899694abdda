using KvNode.Files;
using KvPlatform;
using RocksDbSharp;

namespace KvNode.Storage.Rocks;

/// <summary>
/// The open RocksDB database of a node's state. RocksDB crashes the process if a handle outlives its database, so
/// handles exist only between <see cref="Enter"/> and <see cref="Leave"/>, and closing waits for the last user.
/// </summary>
internal sealed class RocksDatabase : IDisposable
{
    private static readonly TimeSpan Timeout = TimeSpan.FromSeconds(10);

    private readonly RocksHandles _handles;
    private readonly BackgroundErrors _errors;
    private readonly RocksWrites _writes;
    private readonly HeldFiles? _held;
    private readonly bool _isReadOnly;
    private readonly FlushOptions _retry = new FlushOptions().SetWaitForFlush(true);
    private readonly FlushOptions _flush = new FlushOptions().SetWaitForFlush(true);

    /// <summary>Counts the active users, plus one until the database is disposed.</summary>
    private readonly CountdownEvent _users = new(1);

    /// <summary>Kept for the next flush, which then stops the node.</summary>
    private volatile EntryTableException? _indexDamage;

    private WriteBatch? _spareBatch;
    private bool _isDisposed;

    /// <exception cref="EntryTableException">It cannot be opened.</exception>
    public RocksDatabase(RocksSettings settings)
    {
        Place = settings.Folder;
        _held = settings.Held;
        _isReadOnly = settings.IsReadOnly;
        _errors = new BackgroundErrors(Place, RetryFlush, settings.Log);
        _writes = new RocksWrites(_errors, () => CompactionBacklog);
        Native.Instance.rocksdb_flushoptions_set_allow_write_stall(_retry.Handle, 1);
        try
        {
            if (settings.MustExist && !File.Exists(Path.Combine(settings.Folder, "CURRENT")))
            {
                throw new EntryTableException(
                    $"{Place} is missing or has no CURRENT file, but the journal has events for it. "
                    + Remedies.PutBack);
            }

            DiskSync.CreateFolder(settings.Folder);
            var options = RocksOptions.Of(settings);
            var families = RocksOptions.Families(settings);
            _errors.ListenTo(options);
            var folder = settings.IsReadOnly ? settings.Frozen?.Make() ?? settings.Folder : settings.Folder;
            ManifestCheck.ThrowIfEndless(folder, Place);
            _handles = new RocksHandles(settings.IsReadOnly
                ? RocksDb.OpenReadOnly(options, folder, families, false)
                : RocksDb.Open(options, folder, families));
        }
        catch (RocksDbException e)
        {
            throw RocksFailure.Of(Place, e);
        }
    }

    /// <summary>The database's folder.</summary>
    public string Place { get; }

    /// <inheritdoc cref="IEntryTable.CompactionBacklog"/>
    public long CompactionBacklog => _isReadOnly
        ? 0
        : Enum.GetValues<RocksFamily>().Max(family => Number(WriteSlowdown.BacklogProperty, family));

    /// <summary>RocksDB's sequence number, which every write raises.</summary>
    /// <exception cref="EntryTableException">The database is closed.</exception>
    public ulong Writes
    {
        get
        {
            var writes = Enter().Db.GetLatestSequenceNumber();
            Leave();
            return writes;
        }
    }

    /// <summary>Registers a user, which must call <see cref="Leave"/> soon because closing waits for it.</summary>
    /// <exception cref="EntryTableException">It is closed.</exception>
    public RocksHandles Enter() =>
        _users.TryAddCount() ? _handles : throw new EntryTableException($"{Place} is closed");

    public void Leave() => _users.Signal();

    /// <exception cref="EntryTableException">It cannot be read.</exception>
    public byte[]? Get(RocksFamily family, ReadOnlySpan<byte> key, ReadOptions? options = null)
    {
        var handles = Enter();
        try
        {
            return handles.Db.Get(key, handles[family], options ?? LookupOptions.Next());
        }
        catch (RocksDbException e)
        {
            throw RocksFailure.Of(Place, e);
        }
        finally
        {
            Leave();
        }
    }

    /// <summary>Reads the index. Damage there requests a rescue, after which the index is built anew.</summary>
    /// <exception cref="EntryTableException">It cannot be read.</exception>
    public void ReadIndex(Action<RocksHandles> read)
    {
        ThrowIfIndexIsDamaged();
        Work(read, e => RocksFailure.IsDamage(e) ? _indexDamage = Refusal(e) : RocksFailure.Of(Place, e));
    }

    /// <exception cref="EntryTableException">An earlier read of the index has met damage.</exception>
    public void ThrowIfIndexIsDamaged()
    {
        if (_indexDamage is { } damage)
            throw damage;
    }

    /// <summary>For <see cref="RocksBatch"/>: keeps one empty batch, with the memory that it has grown to.</summary>
    public WriteBatch? SwapSpareBatch(WriteBatch? empty) => Interlocked.Exchange(ref _spareBatch, empty);

    /// <summary>For <see cref="RocksBatch"/>. The journal replaces RocksDB's WAL.</summary>
    /// <exception cref="EntryTableException">Nothing was written.</exception>
    public void Write(WriteBatch batch) => Change(handles => _writes.Write(handles.Db, batch));

    /// <summary>Runs work that writes. Damage that it meets requests a rescue.</summary>
    /// <exception cref="EntryTableException">The work failed, or the database is closed.</exception>
    public void Change(Action<RocksHandles> work) => Work(work, Refusal);

    /// <summary>Makes all earlier writes durable.</summary>
    /// <exception cref="EntryTableException">The writes may not be on disk.</exception>
    public void Flush() => FlushWith(_flush);

    /// <summary>
    /// Turns RocksDB's own compactions of the entries on or off. On a nearly full disk they would take the space that
    /// deletes need, or stop all writes by falling behind.
    /// </summary>
    /// <exception cref="EntryTableException">The change may or may not be in force.</exception>
    public void SetAutoCompaction(bool isOn)
    {
        _errors.IsDiskLow = !isOn;
        Work(
            handles => Native.Instance.rocksdb_set_options_cf(
                handles.Db.Handle, handles[RocksFamily.Entries].Handle, 1, ["disable_auto_compactions"],
                [isOn ? "false" : "true"]),
            e => RocksFailure.Of(Place, e));
    }

    /// <summary>Verifies the checksum of every block in every table file.</summary>
    /// <returns>False if a block is damaged.</returns>
    /// <exception cref="EntryTableException">The files cannot be read.</exception>
    public bool IsWhole()
    {
        try
        {
            Work(handles => Native.Instance.rocksdb_verify_checksum(handles.Db.Handle), e => RocksFailure.Of(Place, e));
            return true;
        }
        catch (TableDamagedException e) when (e.InnerException is RocksDbException why && RocksFailure.IsDamage(why))
        {
            return false;
        }
    }

    /// <summary>Creates a checkpoint with all earlier writes, hard-linking files where possible.</summary>
    /// <param name="folder">Must not exist, but its parent must.</param>
    /// <exception cref="EntryTableException">The checkpoint is missing or incomplete.</exception>
    public void Save(string folder)
    {
        Flush();
        Work(
            handles =>
            {
                using var checkpoint = handles.Db.Checkpoint();
                // RocksDB reads paths as UTF-8, but on Windows Checkpoint.Save passes them in the system's code page.
                using var path = new RocksSafePath(folder);
                Native.Instance.rocksdb_checkpoint_create(checkpoint.Handle, path.Handle, 0UL);
            },
            e => RocksFailure.Of(Place, e, target: folder));
    }

    /// <summary>Reads a numeric RocksDB property; 0 if the database is closed.</summary>
    public long Number(string property, RocksFamily family = RocksFamily.Entries)
    {
        if (!_users.TryAddCount())
            return 0;
        try
        {
            return long.TryParse(_handles.Db.GetProperty(property, _handles[family]), out var number) ? number : 0;
        }
        finally
        {
            Leave();
        }
    }

    /// <summary>Closes the database. The next start replays unflushed writes from the journal.</summary>
    public void Dispose()
    {
        if (Interlocked.Exchange(ref _isDisposed, true))
            return;
        _users.Signal();
        _errors.Dispose();
        // After a timeout the database stays open until the process exits: closing it while in use would crash.
        if (!_users.Wait(Timeout))
            return;
        _spareBatch?.Dispose();
        if (_held?.FindLoss() is null)
            _handles.Close(_isReadOnly ? null : _flush);
        else
            _handles.Abandon();
    }

    private void FlushWith(FlushOptions options)
    {
        if (_held?.FindLoss() is { } loss)
            throw new TableStoppedException(loss);
        Change(handles => handles.Flush(options));
    }

    private void RetryFlush()
    {
        try
        {
            FlushWith(_retry);
        }
        catch (EntryTableException)
        {
            // The database is closed or has another error, which every write and flush reports.
        }
    }

    private void Work(Action<RocksHandles> work, Func<RocksDbException, EntryTableException> failure)
    {
        var handles = Enter();
        try
        {
            work(handles);
        }
        catch (RocksDbException e)
        {
            throw failure(e);
        }
        finally
        {
            Leave();
        }
    }

    private EntryTableException Refusal(RocksDbException failure)
    {
        if (RocksFailure.IsDamage(failure))
            RocksRescue.Request(Place, failure.Message);
        return RocksFailure.OfWrite(Place, failure);
    }
}
