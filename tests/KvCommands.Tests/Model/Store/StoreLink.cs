using System.Collections.Concurrent;
using KvCommands.Tests.Model.Time;

namespace KvCommands.Tests.Model.Store;

/// <summary>A command's calls to a bucket, which lag, fail, and may take effect although they have failed.</summary>
internal sealed class StoreLink(Bucket bucket, Life life) : ISnapshotStore
{
    private readonly ConcurrentDictionary<string, DateTimeOffset> _listedAt = new();

    public string Name => "place";

    public bool MayApplyLate => bucket.MayApplyLate;

    /// <summary>Its calls neither fail nor take time, so nothing else happens while the command runs.</summary>
    public bool IsInstant { get; set; }

    public bool HasFailed { get; private set; }

    public string PathOf(string id, string file) => $"{Name}/{id}/{file}";

    public IReadOnlyList<string> Folders() => Ask("list", bucket.Folders, lags: true);

    public IReadOnlyList<StoredFile> Files(string id)
    {
        var files = Ask($"list {id}", () => bucket.Files(id), lags: true);
        _listedAt[id] = bucket.Now;
        return files;
    }

    /// <summary>It takes no time, since commands read on many threads at once.</summary>
    public FileContent? Read(string id, string file, long limit) =>
        Ask($"read {id}/{file}", () => bucket.Read(id, file), lags: false) is { } bytes
            ? new(bytes.Length, bytes.Length <= limit ? bytes : [])
            : null;

    public void Write(string id, string file, ArraySegment<byte> content)
    {
        var bytes = content.ToArray();
        Change($"write {id}/{file}", () => bucket.Write(id, file, bytes));
    }

    public Removal Delete(string id, string file)
    {
        RequireAlive();
        var snapshot = SnapshotNames.IdOf(id)!;
        bucket.Announce(snapshot, _listedAt.GetValueOrDefault(SnapshotNames.ChangesOf(snapshot), bucket.Now));
        Change($"delete {id}/{file}", () => bucket.Delete(id, file));
        return Removal.Deleted;
    }

    public void Dispose()
    {
    }

    private T Ask<T>(string call, Func<T> answer, bool lags)
    {
        RequireAlive();
        if (IsInstant)
            return answer();
        var dice = life.Dice.For(call);
        if (lags)
            life.Scheduler.Block(bucket.Conditions.Lag(dice));

        // A command reads many files, and S3Store repeats a read for minutes before it fails.
        var fails = bucket.Conditions.IsDown || dice.Chance(bucket.Conditions.FaultRate / 10);
        return fails ? throw Failure(call, Fate.Refused) : answer();
    }

    private void Change(string call, Action apply)
    {
        RequireAlive();
        var dice = life.Dice.For(call);
        var fate = bucket.Conditions.FateOf(dice);
        life.Scheduler.Block(bucket.Conditions.Lag(dice));
        if (fate == Fate.Late && MayApplyLate)
            life.Scheduler.After(dice.Seconds(0, 30), Apply);
        else if (fate != Fate.Refused)
            Apply();

        life.Risk(dice, writes: true);
        RequireAlive();
        if (fate != Fate.Served)
            throw Failure(call, fate);

        void Apply()
        {
            life.Note(call);
            apply();
        }
    }

    private StoreFailure Failure(string call, Fate fate)
    {
        life.Note($"{call}: {fate}");
        HasFailed = true;
        return new(StoreTrouble.Outage, $"Cannot {call}.", new TimeoutException());
    }

    /// <summary>A call that blocks cannot be abandoned, so the thread of a killed command unwinds.</summary>
    private void RequireAlive()
    {
        if (life.IsOver)
            throw new InvalidOperationException("The command's process has ended.");
    }
}
