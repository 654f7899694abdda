namespace KvNode.Tests.Ring;

public sealed class RingTextTests
{
    private const string Text =
        """
        ring d24ec4f1a98c6e5b 2
        0 up 0 0 a:1
        1 removed 17 1766000000000 b:1
        2 up 5 5 a host with spaces:1

        """;

    [Fact]
    public void A_state_is_read_as_it_was_written()
    {
        var state = RingText.Read(Text);

        Assert.Equal(Text, state.ToString());
        Assert.Equal(new RingNode(1, "b:1", RingStatus.Removed, 17, 1_766_000_000_000), state.Nodes[1]);
        Assert.Equal("a host with spaces:1", state.Nodes[2].Address);
    }

    /// <summary>It is in the files of running nodes, and its hash in every request.</summary>
    [Fact]
    public void Golden_state()
    {
        var state = RingState.Of("127.0.0.1:4053", "127.0.0.1:4054");

        Assert.Equal("ring 02e4f0f5f301f9af 2\n0 up 0 0 127.0.0.1:4053\n1 up 0 0 127.0.0.1:4054\n", state.ToString());
        Assert.Equal(4183148901857320414UL, state.Version);
    }

    /// <summary>A former release kept addresses as they were typed; their text places the keys.</summary>
    [Fact]
    public void A_ring_of_a_former_release_keeps_its_places_and_goes_with_those_of_this_one()
    {
        var former = RingText.Read(Former("DB-1:1", "[0:0:0:0:0:0:0:1]:1", "db-2:1"));
        var current = RingState.Of("db-1:1", "[::1]:1", "db-2:1");

        Assert.Equal(current.Id, former.Id);
        Assert.Equal(["DB-1:1", "[0:0:0:0:0:0:0:1]:1", "db-2:1"], former.Nodes.Select(node => node.PlacedAs));
        Assert.Equal("db-1:1", former.Find("Db-1:1")!.Address);
        Assert.Equal(former.ToString(), RingText.Read(former.ToString()).ToString());
        var asTyped =
            new RingLayout([.. former.Members.Select(node => new RingMember(node.PlacedAs, node.Ordinal))], []);
        Assert.Equal(FirstOwners(HashRing.Of(asTyped)), FirstOwners(HashRing.Of(former)));

        static IEnumerable<int> FirstOwners(HashRing ring) =>
            Enumerable.Range(0, 256).Select(partition => ring.Owners(partition, 1).AsSpan()[0].Ordinal);
    }

    [Theory]
    [InlineData("", "the first line is ''")]
    [InlineData("ring 1\n", "the first line is 'ring 1'")]
    [InlineData("ring xyz 1\n0 up 0 0 a:1\n", "the id is 'xyz'")]
    [InlineData("ring 0000000000000001 0\n0 up 0 0 a:1\n", "'0' is not a number from 1 to 1024")]
    [InlineData("ring 0000000000000001 1\n1024 up 0 0 a:1\n", "'1024' is not a number from 0 to 1023")]
    [InlineData("ring 0000000000000001 1\n0 resting 0 0 a:1\n", "invalid ring node: '0 resting 0 0 a:1'")]
    [InlineData("ring 0000000000000001 1\n0 7 0 0 a:1\n", "invalid ring node: '0 7 0 0 a:1'")]
    [InlineData("ring 0000000000000001 1\n0 up 0 -1 a:1\n", "'-1' is not a valid incarnation")]
    [InlineData("ring 0000000000000001 1\n0 up 0 0\n", "invalid ring node")]
    [InlineData("ring 0000000000000001 1\n", "not in the format of this release")]
    [InlineData("ring 1 1\n0 up 0 0 a:1\n", "not in the format of this release")]
    [InlineData("ring 0000000000000001 1\n0 up 0 0 a:1", "not in the format of this release")]
    [InlineData("ring 0000000000000001 1\n1 up 0 0 a:1\n0 up 0 0 b:1\n", "not in the format of this release")]
    [InlineData("ring 0000000000000001 1\n0 up 0 0 a:1\n0 up 0 0 b:1\n", "not in the format of this release")]
    [InlineData("ring 0000000000000001 1\nlevel 99 more\nand more\n0 up 0 0 a:1\n", "ring level 99; this release")]
    [InlineData("ring 0000000000000001 1\nlevel 1 identity 0\ncopies\n0 up 0 0 a:1\n", "invalid ring identity")]
    [InlineData("ring 0000000000000001 1\nlevel 1 identity 7\n0 up 0 0 a:1\n", "invalid number of copies")]
    public void Anything_else_is_refused_with_a_reason(string text, string reason) =>
        Assert.Contains(reason, Assert.Throws<FormatException>(() => RingText.Read(text)).Message);

    [Fact]
    public void The_header_and_an_accepted_loss_are_written_and_read()
    {
        var ring = RingState.Of("a:1").Started().Identified(copies: 3).Switched(new SetCopies(2));
        ring = ring.With(ring.Nodes[0] with { Turns = 2, AcceptedLoss = 9, IsDead = true });

        Assert.Equal(
            [
                "level 1 identity 0000000000000007", "copies 2 former 3 step 1 wanted 2 configured 3 turn 1",
                "0 up,turns=2,accepted=9,dead 100 100 a:1", "",
            ],
            ring.ToString().Split('\n')[1..]);
        Assert.Equal(ring.Header, RingText.Read(ring.ToString()).Header);
        Assert.Equal(ring.Nodes[0], RingText.Read(ring.ToString()).Nodes[0]);
    }

    private static string Former(params string[] sorted) => RingText.Write(
        RingState.IdOf(sorted), sorted.Length, RingHeader.Initial,
        sorted.Select((address, ordinal) => new RingNode(ordinal, address, RingStatus.Up, 0, 0)));
}
