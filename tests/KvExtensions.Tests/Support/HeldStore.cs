using System.Reflection;

namespace KvExtensions.Tests.Support;

/// <summary>A substitute for the client, in memory, whose calls a test can hold back, fail and count.</summary>
public class HeldStore : DispatchProxy
{
    private readonly Dictionary<string, KvEntry> _entries = [];
    private ulong _version;
    private int _reads;
    private int _writes;

    public IKvClient Client => (IKvClient)(object)this;

    /// <summary>False for a substitute that knows no more of a condition than whether an entry meets it.</summary>
    public bool KnowsTimely { get; set; } = true;

    /// <summary>Gets each write that needs its key to be absent, in place of this store.</summary>
    public IKvClient? JudgeOfAbsence { get; set; }

    public Func<Task> BeforeRead { get; set; } = () => Task.CompletedTask;

    /// <summary>Gets the stored bytes, or null for a delete.</summary>
    public Func<byte[]?, Task> BeforeWrite { get; set; } = _ => Task.CompletedTask;

    public int Reads => Volatile.Read(ref _reads);

    public int Writes => Volatile.Read(ref _writes);

    public static HeldStore New() => (HeldStore)(object)Create<IKvClient, HeldStore>();

    /// <summary>Holds back the next write, but no later one.</summary>
    public TaskCompletionSource HoldNextWrite()
    {
        var release = new TaskCompletionSource();
        var calls = 0;
        BeforeWrite = _ => Interlocked.Increment(ref calls) == 1 ? release.Task : Task.CompletedTask;
        return release;
    }

    protected override object? Invoke(MethodInfo? targetMethod, object?[]? args) => (targetMethod?.Name, args) switch
    {
        ("GetAsync" or "GetOrFailFastAsync", [string key, ..]) => ReadAsync(key),
        ("TryPutAsync", [string key, byte[] value, KvCondition condition, ..]) => WriteAsync(key, value, condition),
        ("PutAsync", [string key, byte[] value, ..]) => PutAsync(key, value),
        ("TryDeleteAsync", [string key, KvCondition condition, ..]) => WriteAsync(key, null, condition),
        _ => throw new NotSupportedException(targetMethod?.Name),
    };

    private async Task<KvEntry?> ReadAsync(string key)
    {
        Interlocked.Increment(ref _reads);
        await BeforeRead();
        lock (_entries)
            return _entries.GetValueOrDefault(key);
    }

    private async Task<KvVersion> PutAsync(string key, byte[] value) =>
        (await WriteAsync(key, value, condition: null)).Version!.Value;

    private async Task<KvWriteResult> WriteAsync(string key, byte[]? value, KvCondition? condition)
    {
        if (JudgeOfAbsence is not null && condition == KvCondition.Absent)
            return await JudgeOfAbsence.TryPutAsync(key, value!, condition);
        var before = BeforeWrite(value);
        Interlocked.Increment(ref _writes);
        await before;
        lock (_entries)
        {
            var current = _entries.GetValueOrDefault(key);
            if (!(KnowsTimely && condition == KvCondition.Timely) && condition?.IsMetBy(current) == false)
                return new(false, current?.Version);
            var version = new KvVersion(++_version);
            if (value is null)
                _entries.Remove(key);
            else
                _entries[key] = new(key, value, version, null);
            return new(true, version);
        }
    }
}
