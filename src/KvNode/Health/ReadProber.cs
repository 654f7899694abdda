using KvNode.Replica;
using KvNode.Storage;
using KvNode.Storage.Errors;
using KvNode.Storage.Trees;

namespace KvNode.Health;

/// <summary>Answers a probe with reads of the table. It blocks on the storage, so it has its own thread.</summary>
/// <param name="table">Reports its errors to <paramref name="errors"/>.</param>
internal sealed class ReadProber(IEntryTable table, DigestIndex index, ReadErrors errors) : UntypedActor
{
    public const string Name = "read-prober";

    /// <summary>It does not matter whether the key exists.</summary>
    private static readonly Key AnyKey = Key.FromUtf8("health"u8);

    private IEntryReader? _reader;

    protected override void OnReceive(object message)
    {
        switch (message)
        {
            case StorageProbe { Kind: ProbeKind.Retry } probe:
                RepeatFailedReads();
                RepeatIndexRead();
                probe.Answer(errors.TakeFailure());
                break;
            case StorageProbe probe:
                // A key that has just failed comes first: any other might be answered from memory while the disk fails.
                var error = Try(new FailedLookup(errors.TakeKey() ?? AnyKey));
                probe.Answer(error?.Message, isDamage: error is not null && ReadErrors.IsDamage(error));
                break;
            default:
                Unhandled(message);
                break;
        }
    }

    protected override void PostStop() => Close();

    /// <summary>Stops at the first read that fails again. Damage is followed up by the scrub instead.</summary>
    private void RepeatFailedReads()
    {
        foreach (var read in errors.Kept)
        {
            if (Try(read) is { } error && !ReadErrors.IsDamage(error))
                return;
            errors.Forget(read);
        }
    }

    private void RepeatIndexRead()
    {
        try
        {
            errors.TakeIndexRead()?.Invoke(index);
        }
        catch (Exception)
        {
            // A read has reported its error itself. Any other failure of a fold is left to the flush that it fails.
        }
    }

    private Exception? Try(FailedRead read)
    {
        try
        {
            read.Repeat(_reader ??= table.OpenReader());
            return null;
        }
        catch (Exception e)
        {
            // A storage class of the user's may throw anything.
            Close();
            return e;
        }
    }

    private void Close()
    {
        var reader = _reader;
        _reader = null;
        reader?.Dispose();
    }
}
