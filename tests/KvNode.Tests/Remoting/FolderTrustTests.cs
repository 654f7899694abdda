using System.Security.Cryptography.X509Certificates;
using Akka.Remote.Transport;
using Google.Protobuf;
using KvNode.Access;
using KvNode.Remoting.Tls;
using KvNode.Tests.Access;
using static KvTesting.Secure.TestCertificate;

namespace KvNode.Tests.Remoting;

public sealed class FolderTrustTests : TlsTransportTest
{
    private static readonly X509Certificate2 Root = Authority(), Other = Authority();
    private static readonly PeerNames AnyName = new([]);

    [Fact]
    public async Task Each_side_sends_its_own_intermediate()
    {
        var (one, other) = (Authority(Root), Authority(Root));

        await Connect(Trust(Node(one), one), Trust(Node(other), other));
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task A_bad_certificate_is_refused_and_both_sides_log_why(bool isCaller)
    {
        var member = Node(Root);
        (IPeerTrust, TlsNotice)[] strangers =
        [
            (Trust(Node(Other), Other), TlsNotice.UnknownAuthority),
            (Trust(Node(issuer: null)), TlsNotice.UnknownAuthority),
            (Trust(Node(Root, days: -1)), TlsNotice.Expired),
            (Trust(Node(Root, isClient: !isCaller, isServer: isCaller)), TlsNotice.WrongUsage),
            (Trust(Node(Root, "other.test")), TlsNotice.WrongHost),
            (Trust(Node(member), member), TlsNotice.InvalidChain),
        ];

        foreach (var (stranger, refusal) in strangers)
        {
            await (isCaller ? Refused(stranger, Trust(member)) : Refused(Trust(member), stranger));
            BothLog(refusal);
        }
    }

    [Theory]
    [InlineData(true, true)]
    [InlineData(true, false)]
    [InlineData(false, true)]
    public async Task Both_sides_log_that_an_authority_has_a_new_key(bool isCaller, bool hasKeyIds)
    {
        var renewed = Draft.Authority(Root.Subject) with { HasKeyIds = hasKeyIds };
        var old = renewed with { Key = Draft.NewKey() };
        NodeCredentials ahead = new(Draft.Leaf(renewed).WithKey(), [], [renewed.WithKey(), old.WithKey()]);
        NodeCredentials behind = new(Draft.Leaf(old).WithKey(), [], [old.WithKey()]);
        var first = new FolderTrust(() => ahead with { Authorities = behind.Authorities }, AnyName);
        var other = new FolderTrust(() => behind, AnyName);

        await (isCaller ? Refused(first, other) : Refused(other, first));

        BothLog(TlsNotice.RekeyedAuthority);
        if (hasKeyIds)
        {
            behind = behind with { Authorities = ahead.Authorities };
            await Connect(first, other);
        }
    }

    [Fact]
    public async Task A_plain_node_and_one_with_TLS_both_log_the_mismatch()
    {
        await Refused(null, Trust(Node(Root)));
        Logged("the peer does not use TLS", "TLS is required");

        await Refused(Trust(Node(Root)), null);
        Logged("the peer uses TLS and this node does not", "or running without TLS");
    }

    [Theory]
    [InlineData("*.kv.test", "a.KV.test", "a.kv.test", true)]
    [InlineData("*.kv.test", "*.kv.test", "a.kv.test", true)]
    [InlineData("*.kv.test", "notkv.test", "notkv.test", false)]
    [InlineData("kv.corp.test", "*.corp.test", "kv.corp.test", false)]
    [InlineData("::1", "::1", "[::1]", true)]
    public async Task Only_listed_names_are_nodes(string allowed, string named, string claimed, bool isNode)
    {
        var own = new NodeCredentials(Node(Root), [], [Root]);
        var caller = Trust(Node(Root, named));
        var callee = new FolderTrust(() => own, new([allowed]));

        await (isNode ? Connect(caller, callee, claimed) : Refused(caller, callee, claimed));

        if (!isNode)
            BothLog(TlsNotice.NameNotAllowed);
    }

    [Theory]
    [InlineData(true, false)]
    [InlineData(false, true)]
    [InlineData(true, true)]
    public async Task Removing_an_authority_renews_the_session_and_loses_no_frame(bool atCaller, bool atCallee)
    {
        NodeCredentials near = new(Node(Root), [], [Root]), far = near;
        var (caller, callee) = await Connect(new FolderTrust(() => near, AnyName), new FolderTrust(() => far, AnyName));
        var old = Root;
        var next = Other;

        for (var round = 0; round < 5; round++, (old, next) = (next, old))
        {
            var session = callee.Connection.Tls!.Stream;
            near = far = new(Node(next), [], [old, next]);
            var dropped = new NodeCredentials(near.Certificate, [], [next]);
            near = atCaller ? dropped : near;
            far = atCallee ? dropped : far;
            do
                await Task.WhenAll(SendAcrossReview(caller, callee), SendAcrossReview(callee, caller));
            while (callee.Connection.Tls.Stream == session);
            await SendAcrossReview(caller, callee);
        }

        Assert.Null(caller.Received.Reader);
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task A_peer_that_keeps_a_certificate_of_a_removed_authority_is_cut_off(bool isCaller)
    {
        NodeCredentials kept = new(Node(Root), [], [Root, Other]), own = kept;
        FolderTrust peer = new(() => kept, AnyName), self = new(() => own, AnyName);
        var (caller, callee) = await (isCaller ? Connect(peer, self) : Connect(self, peer));

        own = new(Node(Other), [], [Other]);

        await caller.Received.Next<Disassociated>();
        await callee.Received.Next<Disassociated>();
        BothLog(TlsNotice.UnknownAuthority);
    }

    [Fact]
    public async Task A_peer_that_stalls_the_renewal_is_given_up_at_the_limit()
    {
        var own = new NodeCredentials(Node(Root), [], [Root]);
        var (caller, callee) = await Connect(Trust(Node(Root)), new FolderTrust(() => own, AnyName));
        await caller.Connection.Tls!.BeginSendAsync(CancellationToken.None);
        var limit = TimeSpan.FromMinutes(1);

        own = new(Node(Other), [], [Other]);

        Assert.True(callee.Connection.Tls!.Review(Sys.Scheduler.MonotonicClock, limit));
        Assert.False(callee.Connection.Tls.Review(Sys.Scheduler.MonotonicClock + limit, limit));
        Logged("its CA was removed");
        caller.Connection.Tls.EndSend();
    }

    private async Task SendAcrossReview(End from, End to)
    {
        int[] sizes = [1, 70_000, 2, 3, 40_000, 4];
        foreach (var size in sizes)
        {
            Assert.True(from.Connection.Write(ByteString.CopyFrom(new byte[size])));
            if (size == 2)
                Assert.True(from.Connection.Tls!.Review(Sys.Scheduler.MonotonicClock, TimeSpan.FromSeconds(20)));
        }

        foreach (var size in sizes)
            Assert.Equal(size, (await to.Received.Next<InboundPayload>()).Payload.Length);
    }

    private static FolderTrust Trust(X509Certificate2 own, params X509Certificate2[] intermediates)
    {
        var credentials = new NodeCredentials(own, [.. intermediates], [Root]);
        return new FolderTrust(() => credentials, AnyName);
    }
}
