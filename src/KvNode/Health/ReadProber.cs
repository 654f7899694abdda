using KvNode.Replica;
using KvNode.Storage;

namespace KvNode.Health;

/// <summary>Answers a probe with a lookup in the table. It blocks on the storage, so it has its own thread.</summary>
internal sealed class ReadProber(IEntryTable table, FailedLookup failed) : UntypedActor
{
    public const string Name = "read-prober";

    /// <summary>It does not matter whether the key exists.</summary>
    private static readonly Key AnyKey = Key.FromUtf8("health"u8);

    private IEntryReader? _reader;

    protected override void OnReceive(object message)
    {
        if (message is StorageProbe probe)
            probe.Answer(TryRead());
        else
            Unhandled(message);
    }

    protected override void PostStop() => Close();

    /// <returns>Why the lookup has failed; null if it has not.</returns>
    private string? TryRead()
    {
        try
        {
            (_reader ??= table.OpenReader()).Find([failed.Take() ?? AnyKey], new Entry?[1]);
            return null;
        }
        catch (Exception e) when (e is EntryDamagedException or TableDamagedException)
        {
            // Damage costs only some keys, and is reported as such.
            Close();
            return null;
        }
        catch (Exception e)
        {
            // A storage class of the user's may throw anything.
            Close();
            return e.Message;
        }
    }

    private void Close()
    {
        var reader = _reader;
        _reader = null;
        reader?.Dispose();
    }
}
