using Akka.Event;
using Akka.Remote;
using KvNode.Logging;
using KvNode.Remoting;

namespace KvNode.Tests.Logging;

public sealed class RemotingLinesTests
{
    private readonly RemotingLines _lines = new();

    [Theory]
    [InlineData("Tried to associate with unreachable remote address [{0}]. Address is now gated for {1} ms")]
    [InlineData("Association with remote system {0} has failed; address is now gated for {1} ms. Reason is: [{2}]")]
    [InlineData("Removing receive buffers for [{0}]->[{1}]")]
    [InlineData("AssociationError [akka.tcp://kv@a:1] -> akka.tcp://kv@b:1: Error [refused]")]
    [InlineData("No response from remote. Handshake timed out or transport failure detector triggered.")]
    [InlineData("Disassociated")]
    public void Refused_and_closed_connections_go_to_debug_level(string text) =>
        Assert.False(_lines.TryAdmit(Of("akka://kv/system/endpointManager/x", typeof(OneForOneStrategyStandIn), text)));

    [Theory]
    [InlineData("Starting remoting", false)]
    [InlineData("Remoting started; listening on addresses : [{0}]", true)]
    [InlineData("Remoting now listens on addresses: [{0}]", false)]
    [InlineData("Shutting down remote daemon.", false)]
    public void Only_the_address_is_logged_of_the_start_and_stop_unless_a_line_is_a_warning(string text, bool isLogged)
    {
        var source = "remoting (akka://kv)";
        var type = typeof(DummyClassForStringSources);

        Assert.Equal(isLogged, _lines.TryAdmit(new Info(null, source, type, text)));
        Assert.True(new RemotingLines().TryAdmit(Of(source, type, text)));
    }

    [Theory]
    [InlineData("Attempted to send remote message but Remoting is not running.", false)]
    [InlineData("Attempted to quarantine address akka.tcp://kv@a:1 with uid 1 but Remoting is not running", false)]
    [InlineData("No transport is loaded for protocol", true)]
    public void A_failure_of_remoting_is_routine_only_once_it_has_stopped(string reason, bool isLogged)
    {
        var line = new Error(new RemoteTransportException(reason), "watcher", typeof(object), reason);

        Assert.Equal(isLogged, _lines.TryAdmit(line));
    }

    [Fact]
    public void Other_lines_of_remoting_are_logged_without_repeats()
    {
        var line = Of("remoting (akka://kv)", typeof(DummyClassForStringSources), "Quarantining address.");

        Assert.True(_lines.TryAdmit(line));
        Assert.False(_lines.TryAdmit(line));
        Assert.True(_lines.TryAdmit(Of("x", typeof(RemotingLifecycleEvent), "Discarding oversized payload")));
    }

    [Fact]
    public void Each_certificate_that_is_refused_is_logged_once()
    {
        Assert.True(_lines.TryAdmit(RefusalOf("10.0.0.2:50001", "CN=b")));
        Assert.False(_lines.TryAdmit(RefusalOf("10.0.0.2:50002", "CN=b")));
        Assert.True(_lines.TryAdmit(RefusalOf("10.0.0.3:50003", "CN=c")));

        static Error RefusalOf(string peer, string subject) => new(
            null, "remoting", typeof(RemotingLifecycleEvent),
            new FormattedMessage(RemotingEvents.CertificateRefused, peer, subject, "it has expired"));
    }

    [Fact]
    public void Lines_from_outside_remoting_keep_their_level()
    {
        var line = Of("akka://kv/user/peers", typeof(RemotingLinesTests), "Disassociated");

        Assert.True(_lines.TryAdmit(line));
        Assert.True(_lines.TryAdmit(line));
    }

    private static Warning Of(string source, Type type, string text) => new(null, source, type, text);

    /// <summary>Supervision says so in the name of a class that is not remoting's.</summary>
    private sealed class OneForOneStrategyStandIn;
}
