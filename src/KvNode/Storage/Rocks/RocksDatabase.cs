using KvNode.Files;
using RocksDbSharp;

namespace KvNode.Storage.Rocks;

/// <summary>
/// The open RocksDB database of a node's state. RocksDB crashes the process if a handle outlives its database, so every
/// use lies between <see cref="Enter"/> and <see cref="Leave"/>, and closing waits for the last user.
/// </summary>
internal sealed class RocksDatabase : IDisposable
{
    private static readonly TimeSpan Patience = TimeSpan.FromSeconds(10);

    private readonly RocksDb _db;
    private readonly BackgroundErrors _errors;
    private readonly RocksWrites _writes;
    private readonly FlushOptions _retry = new FlushOptions().SetWaitForFlush(true);
    private readonly FlushOptions _flush = new FlushOptions().SetWaitForFlush(true);

    /// <summary>Counts the active users, plus one until the database is disposed.</summary>
    private readonly CountdownEvent _users = new(1);

    /// <summary>Kept for the next flush, which then stops the node.</summary>
    private volatile EntryTableException? _indexDamage;

    /// <exception cref="EntryTableException">It cannot be opened.</exception>
    public RocksDatabase(RocksSettings settings)
    {
        Place = settings.Folder;
        _errors = new BackgroundErrors(Place, RetryFlush, settings.Log);
        _writes = new RocksWrites(_errors);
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
            var (options, families) = (RocksOptions.Of(settings), RocksOptions.Families(settings));
            _errors.ListenTo(options);
            var folder = settings.IsReadOnly ? settings.Frozen?.Make() ?? settings.Folder : settings.Folder;
            ManifestCheck.ThrowIfEndless(folder, Place);
            _db = settings.IsReadOnly
                ? RocksDb.OpenReadOnly(options, folder, families, false)
                : RocksDb.Open(options, folder, families);
        }
        catch (RocksDbException e)
        {
            throw RocksFailure.Of(Place, e);
        }

        Entries = _db.GetDefaultColumnFamily();
        Expiry = _db.GetColumnFamily(RocksOptions.ExpiryName);
        Meta = _db.GetColumnFamily(RocksOptions.MetaName);
    }

    /// <summary>The database's folder.</summary>
    public string Place { get; }

    /// <summary>Key -> the entry's stored form.</summary>
    public ColumnFamilyHandle Entries { get; }

    /// <summary>See <see cref="ExpiryIndex"/>.</summary>
    public ColumnFamilyHandle Expiry { get; }

    /// <summary>See <see cref="RocksMeta"/>.</summary>
    public ColumnFamilyHandle Meta { get; }

    /// <summary>See <see cref="IndexRows"/>. A read-only database does not open it.</summary>
    public ColumnFamilyHandle Index => _db.GetColumnFamily(RocksOptions.IndexName);

    /// <summary>RocksDB's sequence number, which every write raises.</summary>
    /// <exception cref="EntryTableException">The database is closed.</exception>
    public ulong Writes
    {
        get
        {
            var writes = Enter().GetLatestSequenceNumber();
            Leave();
            return writes;
        }
    }

    /// <summary>Registers a user, which must call <see cref="Leave"/> soon because closing waits for it.</summary>
    /// <exception cref="EntryTableException">It is closed.</exception>
    public RocksDb Enter() =>
        _users.TryAddCount() ? _db : throw new EntryTableException($"{Place} is closed");

    public void Leave() => _users.Signal();

    /// <exception cref="EntryTableException">It cannot be read.</exception>
    public byte[]? Get(ColumnFamilyHandle family, ReadOnlySpan<byte> key, ReadOptions? options = null)
    {
        var db = Enter();
        try
        {
            return db.Get(key, family, options ?? LookupOptions.Next());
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
    public void ReadIndex(Action<RocksDb> read)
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

    /// <summary>
    /// Writes a batch atomically. It is durable after the next <see cref="Flush"/>; the journal replaces RocksDB's WAL.
    /// </summary>
    /// <exception cref="EntryTableException">Nothing was written.</exception>
    public void Write(WriteBatch batch) => Change(db => _writes.Write(db, batch));

    /// <summary>Runs work that writes. Damage that it meets requests a rescue.</summary>
    /// <exception cref="EntryTableException">The work failed, or the database is closed.</exception>
    public void Change(Action<RocksDb> work) => Work(work, Refusal);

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
        SetOption("disable_auto_compactions", !isOn);
    }

    /// <summary>Changes an option of the entries until the database is closed.</summary>
    /// <exception cref="EntryTableException">The change may or may not be in force.</exception>
    public void SetOption(string name, bool isOn) => Work(
        db => Native.Instance.rocksdb_set_options_cf(db.Handle, Entries.Handle, 1, [name], [isOn ? "true" : "false"]),
        e => RocksFailure.Of(Place, e));

    /// <summary>Verifies the checksum of every block in every table file.</summary>
    /// <returns>False if a block is damaged.</returns>
    /// <exception cref="EntryTableException">The files cannot be read.</exception>
    public bool IsWhole()
    {
        try
        {
            Work(db => Native.Instance.rocksdb_verify_checksum(db.Handle), e => RocksFailure.Of(Place, e));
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
            db =>
            {
                using var checkpoint = db.Checkpoint();
                checkpoint.Save(folder, logSizeForFlush: 0);
            },
            e => RocksFailure.Of(Place, e));
    }

    /// <summary>Reads a numeric RocksDB property; 0 if the database is closed.</summary>
    /// <param name="family">Null = the entries.</param>
    public long Number(string property, ColumnFamilyHandle? family = null)
    {
        if (!_users.TryAddCount())
            return 0;
        try
        {
            return long.TryParse(_db.GetProperty(property, family ?? Entries), out var number) ? number : 0;
        }
        finally
        {
            Leave();
        }
    }

    /// <summary>Closes the database. The next start replays unflushed writes from the journal.</summary>
    public void Dispose()
    {
        if (_users.IsSet)
            return;
        _users.Signal();
        _errors.Dispose();
        // After a timeout the database stays open until the process exits: closing it while in use would crash.
        if (_users.Wait(Patience))
            _db.Dispose();
    }

    private void FlushWith(FlushOptions options) => Change(db =>
    {
        // RocksDb.Flush would flush only the default column family.
        IntPtr[] families = [Entries.Handle, Expiry.Handle, Meta.Handle, Index.Handle];
        Native.Instance.rocksdb_flush_cfs(db.Handle, options.Handle, families, families.Length);
    });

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

    private void Work(Action<RocksDb> work, Func<RocksDbException, EntryTableException> failure)
    {
        var db = Enter();
        try
        {
            work(db);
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
