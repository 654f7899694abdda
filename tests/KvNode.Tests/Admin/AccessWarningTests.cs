using System.Text.Json;
using Akka.Configuration;
using KvMessages.Access;
using KvMessages.Admin;
using KvNode.Access;
using KvNode.Admin;
using KvNode.Admin.Pbm;

namespace KvNode.Tests.Admin;

public sealed class AccessWarningTests
{
    private static readonly DateTimeOffset Now = new(2030, 1, 10, 0, 0, 0, TimeSpan.Zero);

    [Theory]
    [InlineData(new[] { 15 }, null)]
    [InlineData(new[] { 14, 15 }, "an API key expires on 2030-01-24 00:00:00Z (app14)")]
    [InlineData(new[] { 3, 2 }, "2 API keys expire soon, the first on 2030-01-12 00:00:00Z (app2, app3)")]
    [InlineData(new[] { 0 }, "an API key expired on 2030-01-10 00:00:00Z (app0)")]
    [InlineData(new[] { -1, -90 }, "2 API keys expired, the last on 2030-01-09 00:00:00Z (app-90, app-1)")]
    public void An_admin_learns_two_weeks_ahead_which_keys_expire(int[] daysLeft, string? finding) =>
        Assert.Equal(finding, WithKeys(Ring(), daysLeft).ForAdmins().Warnings?.Single().Split(". ")[0]);

    [Fact]
    public void Others_get_as_many_warnings_but_no_name()
    {
        var report = WithKeys(Ring().WithWarning("overload", "overload by app7"), -1, 1).WithWarning("last");

        Assert.Equal((4, 4), (report.Warnings!.Count, report.ForAdmins().Warnings!.Count));
        Assert.Equal("overload by app7", report.ForAdmins().Warnings![0]);
        Assert.DoesNotMatch(
            @"app-?\d",
            ClusterTables.Status(report) + JsonSerializer.Serialize(report, AdminJson.Default.ClusterReport));
    }

    /// <param name="peerTls">Null = the reporting node runs without <c>--secure</c>.</param>
    [Theory]
    [InlineData(true, true, "enable-ssl = off", false)]
    [InlineData(false, false, "enable-ssl = off", true)]
    [InlineData(false, true, "enable-ssl = on", false)]
    [InlineData(false, true, "enable-ssl = on, ssl.suppress-validation = on", true)]
    [InlineData(null, false, "enable-ssl = off", false)]
    [InlineData(null, true, "enable-ssl = off", true)]
    public void Open_ports_of_secured_nodes_are_a_warning(bool? peerTls, bool isPeerSecured, string tcp, bool warns)
    {
        var own = peerTls is { } isOn ? AccessSettings.Default with { PeerTls = isOn } : null;
        var config = ConfigurationFactory.ParseString($"akka.remote.dot-netty.tcp {{ {tcp} }}");

        var status = ClusterTables.Status(PeerTlsWarning.AddTo(Ring(isPeerSecured), own, config));

        Assert.Equal(warns, status.Contains("kv.access.peer-tls is off"));
        Assert.EndsWith("The ring is healthy", status);
    }

    private static ClusterReport WithKeys(ClusterReport cluster, params int[] daysLeft)
    {
        var keys = daysLeft.Select(days => new ApiKey($"app{days}") { Expires = Now.AddDays(days) });
        return KeyExpiryWarning.AddTo(cluster, [new("permanent"), .. keys], Now, AccessSettings.Default.ExpiryWarning);
    }

    private static ClusterReport Ring(bool isPeerSecured = false)
    {
        var ring = Reports.RingOf(2);
        var answers = new ClusterAnswers(HashRing.Of(ring), ring.Nodes[0].Member);
        var access = isPeerSecured ? new AccessReport(new('a', 64), Now.ToUnixTimeMilliseconds(), false) : null;
        answers.Add(ClusterAnswersTests.ReportOf("a:1"), skew: 0);
        answers.Add(ClusterAnswersTests.ReportOf("b:1") with { Access = access }, skew: 0);
        return answers.Report(now: 0, from: 2);
    }
}
