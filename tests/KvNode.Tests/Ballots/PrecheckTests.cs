using KvMessages;
using KvNode.Ballots;
using static KvNode.Tests.Ballots.BallotSamples;

namespace KvNode.Tests.Ballots;

public sealed class PrecheckTests
{
    private static readonly Dictionary<string, LocalCopy> Copies = new()
    {
        ["unknown"] = default,
        ["absent"] = new(null, IsInStep: true),
        ["deleted"] = new(Entry.Tombstone(Stage.Key, V(3)), IsInStep: true),
        ["expired"] = new(Text("holder", expiresAt: 50), IsInStep: true),
        ["text"] = new(Text("holder"), IsInStep: true),
        ["number"] = new(Text("5"), IsInStep: true),
        ["behind"] = new(Text("5"), IsInStep: false),
    };

    [Theory]
    [InlineData("unknown", true, true, false)]
    [InlineData("absent", false, true, false)]
    [InlineData("deleted", false, true, false)]
    [InlineData("expired", true, true, false)]
    [InlineData("text", true, false, true)]
    [InlineData("number", true, false, false)]
    [InlineData("behind", true, true, false)]
    public void The_own_copy_decides_which_requests_read_first(string copy, bool ifAbsent, bool ifMatch, bool add)
    {
        var write = new DeleteEntity(Stage.Key, default, Stage.Deadline);
        bool Reads(ClientRequest request) => Precheck.IsNeeded(request, Copies[copy], now: 100);

        Assert.Equal(ifAbsent, Reads(write with { Condition = Condition.Absent }));
        Assert.Equal(ifMatch, Reads(write with { Condition = Condition.Match(V(3)) }));
        Assert.Equal(add, Reads(Add(1)));
    }
}
