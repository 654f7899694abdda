using System.Runtime.InteropServices;
using Akka.Event;
using KvPlatform;
using RocksDbSharp;

namespace KvNode.Storage.Rocks;

/// <summary>
/// Clears the errors of flushes and compactions that pass by themselves. RocksDB would otherwise refuse writes until it
/// is reopened. It discards such a job's output, and keeps its input.
/// </summary>
internal sealed class BackgroundErrors : IDisposable
{
    /// <summary><c>BackgroundErrorReason::kCompaction</c>.</summary>
    private const uint Compaction = 1;

    /// <summary>RocksDB pauses this long after a failed job.</summary>
    private static readonly TimeSpan RetryAfter = TimeSpan.FromSeconds(1);

    /// <summary>As they end a path in a message.</summary>
    private static readonly string[] DataFiles = [".sst:", ".blob:"];

    private readonly TimeProvider _time = TimeProvider.System;
    private readonly ILoggingAdapter _log;
    private readonly ITimer _retry;
    private long _failedAt;
    private volatile bool _isDiskLow;

    /// <param name="flush">RocksDB repeats a failed compaction by itself, but not a failed flush.</param>
    public BackgroundErrors(string folder, Action flush, ILoggingAdapter log)
    {
        _log = log;
        _retry = _time.CreateTimer(_ => Retry(folder, flush), null, Timeout.InfiniteTimeSpan, Timeout.InfiniteTimeSpan);
    }

    /// <summary>
    /// While true, a compaction may run out of space without consequence. RocksDB would begin no other until it has
    /// room for twice the input, even if nearly all of that is deleted.
    /// </summary>
    public bool IsDiskLow
    {
        get => _isDiskLow;
        set => _isDiskLow = value;
    }

    public bool LacksDescriptors =>
        Volatile.Read(ref _failedAt) is not 0 and var failedAt && _time.GetElapsedTime(failedAt) < RetryAfter * 3;

    /// <summary>Every callback is required. The compiler caches static lambdas, so they outlive the database.</summary>
    public void ListenTo(DbOptions options) => Native.Instance.rocksdb_options_add_eventlistener(
        options.Handle,
        Native.Instance.rocksdb_eventlistener_create(
            GCHandle.ToIntPtr(GCHandle.Alloc(this, GCHandleType.Weak)),
            destructor_: static self => GCHandle.FromIntPtr(self).Free(),
            on_flush_begin: static (_, _, _) => { },
            on_flush_completed: static (_, _, _) => { },
            on_compaction_begin: static (_, _, _) => { },
            on_compaction_completed: static (_, _, _) => { },
            on_subcompaction_begin: static (_, _) => { },
            on_subcompaction_completed: static (_, _) => { },
            on_external_file_ingested: static (_, _, _) => { },
            on_background_error: static (self, reason, status) =>
                (GCHandle.FromIntPtr(self).Target as BackgroundErrors)?.OnError(reason, status),
            on_stall_conditions_changed: static (_, _) => { },
            on_memtable_sealed: static (_, _) => { }));

    public void Dispose() => _retry.Dispose();

    private static bool HasDescriptor(string folder)
    {
        try
        {
            File.OpenHandle(Path.Combine(folder, "CURRENT")).Dispose();
            return true;
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException)
        {
            // The flush reports any other trouble with the folder.
            return !DescriptorShortage.Caused(e);
        }
    }

    /// <summary>
    /// While writes are stopped, RocksDB takes only a flush that blocks until one succeeds. So none is begun that would
    /// fail.
    /// </summary>
    private void Retry(string folder, Action flush)
    {
        if (HasDescriptor(folder))
        {
            flush();
            return;
        }

        Volatile.Write(ref _failedAt, _time.GetTimestamp());
        _retry.Change(RetryAfter, Timeout.InfiniteTimeSpan);
    }

    private void OnError(uint reason, IntPtr status)
    {
        Native.Instance.rocksdb_status_ptr_get_error(status, out var text);
        var message = Marshal.PtrToStringUTF8(text) ?? "";
        Native.Instance.rocksdb_free(text);
        // After a failure of the manifest, it is unknown which files belong to the database.
        if (!DataFiles.Any(extension => message.Contains(extension, StringComparison.Ordinal)))
            return;
        if (DescriptorShortage.IsNamedIn(message))
        {
            Native.Instance.rocksdb_reset_status(status);
            if (!LacksDescriptors)
                _log.Warning(StorageEvents.OutOfDescriptors, message);
            Volatile.Write(ref _failedAt, _time.GetTimestamp());
            if (reason != Compaction)
                _retry.Change(RetryAfter, Timeout.InfiniteTimeSpan);
        }
        else if (reason == Compaction && IsDiskLow && RocksFailure.IsFull(message))
        {
            Native.Instance.rocksdb_reset_status(status);
            _log.Warning(StorageEvents.SpaceNotFreed, message);
        }
    }
}
