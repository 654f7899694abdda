using System.Text.Json;
using KvMessages.Admin;
using KvMessages.Peer;
using KvMessages.Repair;

namespace KvMessages.Tests.Wire;

internal static class MessageAssert
{
    /// <summary>Equality that looks into lists, which a record compares by reference, and at tags.</summary>
    public static void Same(object expected, object actual)
    {
        Assert.Equal(
            EntriesOf(expected).Select(entry => (entry.Tag, entry.Intent)),
            EntriesOf(actual).Select(entry => (entry.Tag, entry.Intent)));
        Assert.Equal((expected as ReplicaFailed)?.Kind, (actual as ReplicaFailed)?.Kind);
        if (expected is Promised promised)
        {
            Assert.Equal(promised.ShownAs, Assert.IsType<Promised>(actual).ShownAs);
            Assert.Equal(promised, (Promised)actual with { ShownAs = promised.ShownAs });
        }
        else if (expected is ScannedPage page)
        {
            Assert.Equal(page.Entries, Assert.IsType<ScannedPage>(actual).Entries);
            Assert.Equal(page.Next, ((ScannedPage)actual).Next);
        }
        else if (expected is EntryGroup group)
            Assert.Equal(group.Entries, Assert.IsType<EntryGroup>(actual).Entries);
        else if (expected is Changes changes && actual is Changes taken)
        {
            Assert.Equal(changes.Entries, taken.Entries);
            Assert.Equal(changes.Entries.Select(one => one.IsSmall), taken.Entries.Select(one => one.IsSmall));
            Assert.Equal(changes, taken with { Entries = changes.Entries });
        }
        else if (expected is TreeRequest or TreeReply)
            Assert.Equal(JsonSerializer.Serialize(expected), JsonSerializer.Serialize(actual));
        else if (expected is ReadChanges poll && actual is ReadChanges read)
        {
            Assert.Equal(poll.Filter.Lengths, read.Filter.Lengths);
            Assert.Equal(poll.Filter.Hashes, read.Filter.Hashes);
            Assert.Equal(poll, read with { Filter = poll.Filter });
        }
        else if (expected is ForwardTransaction forward)
            ForwardSamples.AssertSame(forward, Assert.IsType<ForwardTransaction>(actual));
        else if (expected is ForwardAnswered answer)
            ForwardSamples.AssertSame(answer, Assert.IsType<ForwardAnswered>(actual));
        else if (expected is Parcel parcel)
            Assert.Equal(parcel.Bytes.ToArray(), Assert.IsType<Parcel>(actual).Bytes.ToArray());
        else if (expected is NodeReport report)
            Assert.Equal(Text(report), Text(Assert.IsType<NodeReport>(actual)));
        else
            Assert.Equal(expected, actual);
    }

    private static IReadOnlyList<Entry> EntriesOf(object message) => message switch
    {
        Entry entry => [entry],
        WriteReplica write => [write.Entry],
        RepairReplica repair => [repair.Entry],
        Held { Entry: { } entry } => [entry],
        Promised { Entry: { } entry } => [entry],
        ScannedPage page => page.Entries,
        EntryGroup group => group.Entries,
        _ => [],
    };

    private static string Text(NodeReport report) =>
        JsonSerializer.Serialize(report, AdminJson.Default.NodeReport) + JsonSerializer.Serialize(report.Load);
}
