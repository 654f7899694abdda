using System.Runtime.Versioning;
using KvNode.Commands.Secure;
using KvPlatform;

namespace KvNode.Tests.Commands.Secure;

public sealed class HostCommandsTests : SecureCommandTest
{
    private const string HostFiles = "access.conf ca.pem node.key node.pem";

    [Fact]
    public async Task Init_makes_folders_that_nodes_accept_and_prints_an_admin_key_that_it_stores_nowhere()
    {
        var (key, notes) = await Run("init --hosts 192.0.2.1,Kv2.example");

        Assert.Matches("^[0-9a-f]{64}$", key);
        Assert.DoesNotContain(key, notes + string.Concat(Snapshot()));
        foreach (var host in (string[])["192.0.2.1", "Kv2.example"])
        {
            Assert.True(Load(host).Keys.Find(key)!.Admin);
            Assert.Equal(HostFiles, NamesIn(host));
        }
    }

    [Fact, OnlyOn(Systems.Unix)]
    public async Task The_folder_of_an_IPv6_host_is_named_by_its_address_without_brackets()
    {
        var (key, _) = await Run("init --hosts 192.0.2.1,[2001:db8::3]");

        Assert.True(Load("2001:db8::3").Keys.Find(key)!.Admin);
        Assert.Equal(HostFiles, NamesIn("2001:db8::3"));
    }

    [Theory, OnlyOn(Systems.Unix), UnsupportedOSPlatform("windows")]
    [InlineData("--hosts a,b", "ca.key access.conf a/node.key b/node.key", "b")]
    [InlineData("--chart kv.shop.svc.x", "snapshots.key kv-nodes.shop.svc.x/monitor.key", "kv-nodes.shop.svc.x")]
    public async Task Only_the_owner_can_read_the_secrets(string options, string files, string folder)
    {
        const UnixFileMode Private = UnixFileMode.UserRead | UnixFileMode.UserWrite;

        await Run($"init {options}");

        foreach (var file in files.Split(' '))
            Assert.Equal((file, Private), (file, File.GetUnixFileMode(At(file))));
        Assert.Equal(Private | UnixFileMode.UserExecute, File.GetUnixFileMode(At(folder)));
    }

    [Theory, Needs(Need.OpenSsl)]
    [InlineData("-purpose sslserver -verify_hostname kv-0.ring.example")]
    [InlineData("-purpose sslclient -verify_hostname kv1")]
    [InlineData("-verify_ip 127.0.0.1 -verify_hostname localhost")]
    public async Task Strict_OpenSSL_accepts_a_certificate_even_with_a_slow_clock(string checks)
    {
        await Run("init --hosts kv1 --name *.ring.example");
        var past = DateTimeOffset.UtcNow.AddMinutes(-30).ToUnixTimeSeconds();

        Assert.EndsWith(
            "OK", await Tool("openssl", $"verify -x509_strict -attime {past} {checks} -trusted ca.pem kv1/node.pem"));
    }

    [Theory]
    [InlineData("a,../b", "neither")]
    [InlineData("a,..", "neither")]
    [InlineData("a,,b", "neither")]
    [InlineData("bücher", "ASCII")]
    [InlineData("a:4053", "has a port")]
    [InlineData("[::1]:4053", "has a port")]
    [InlineData("fe80::1%1", "zone")]
    [InlineData("192.0.2", "IPv4")]
    [InlineData("192.0.2.256", "IPv4")]
    [InlineData("a,A", "twice")]
    [InlineData("::1,0::1", "twice")]
    [InlineData("ca.key", "reserved")]
    [InlineData("*.a.example", "--name")]
    [InlineData("a --name *.example", "two labels")]
    [InlineData("a --days 0", "--days")]
    public Task Bad_input_creates_nothing(string hosts, string reason) =>
        AssertRefused(reason, $"init --hosts {hosts}");

    [Theory]
    [InlineData("kv.shop", "shop.svc.cluster.local")]
    [InlineData("kv.shop.svc.example", "shop.svc.example")]
    public async Task Init_for_the_chart_names_its_pods_and_Services_and_saves_its_keys(string service, string domain)
    {
        var (admin, _) = await Run($"init --chart {service} --name kv.example");

        var nodes = $"kv-nodes.{domain}";
        var access = Load(nodes);
        Assert.All(
            [$"kv-7.{nodes}", "kv", "kv.shop", "kv.shop.svc", $"kv.{domain}", "kv.example"],
            name => Assert.True(access.Credentials.Certificate.MatchesHostname(name)));
        string[] keys = [admin, File.ReadAllText(At($"{nodes}/monitor.key")), File.ReadAllText(At("snapshots.key"))];
        Assert.Equal(["admin", "monitor", "snapshots"], keys.Select(key => access.Keys.Find(key)!.Name));
        Assert.EndsWith("monitor    monitor\nsnapshots  monitor, read everything", (await Run("key list")).Output);
    }

    [Theory]
    [InlineData("init", "--hosts or --chart")]
    [InlineData("init --chart kv.shop --hosts a", "not both")]
    [InlineData("init --chart kv", "NAME.NAMESPACE")]
    [InlineData("init --chart kv.example.org", "NAME.NAMESPACE")]
    [InlineData("init --chart ../kv.shop", "neither")]
    public Task Init_needs_either_hosts_or_a_Service(string words, string reason) => AssertRefused(reason, words);

    [Fact]
    public async Task Only_one_of_several_inits_succeeds()
    {
        var runs = await Task.WhenAll(Enumerable.Range(0, 4).Select(_ => Task.Run(() => Try("init --hosts a"))));

        Assert.NotNull(Load("a").Keys.Find(Assert.Single(runs, run => run.ExitCode == 0).Output.Trim()));
        await AssertRefused("overwrites nothing", "init --hosts b");
    }

    [Fact]
    public async Task A_renewal_keeps_the_names_and_a_new_host_gets_the_keys()
    {
        var (key, _) = await Run("init --hosts a --name old.example,192.0.2.9 --days 1");
        var old = Load("a").Credentials.Certificate;

        await Run("host A b --name new.example");

        var renewed = Load("a").Credentials.Certificate;
        Assert.All(["old.example", "192.0.2.9", "new.example"], name => Assert.True(renewed.MatchesHostname(name)));
        Assert.NotEqual(old.GetPublicKey(), renewed.GetPublicKey());
        Assert.InRange((renewed.NotAfter - DateTime.Now).TotalDays, 729, 731);
        Assert.NotNull(Load("b").Keys.Find(key));
    }

    [Fact]
    public async Task A_host_that_cannot_be_written_leaves_the_others_unchanged()
    {
        await Run("init --hosts a");
        await File.WriteAllTextAsync(At("c"), "");

        await AssertRefused(At("c"), "host a b c", ExitCode.Failure);
    }

    [Fact]
    public async Task A_certificate_ends_with_its_authority()
    {
        await InitYearsAgo(9);

        Assert.Contains("the CA expires", (await Run("host a")).Notes);
        Assert.Equal(Load("a").Credentials.Authorities[0].NotAfter, Load("a").Credentials.Certificate.NotAfter);
    }

    [Fact]
    public async Task An_expired_or_lost_authority_signs_nothing_but_can_be_replaced()
    {
        var key = await InitYearsAgo(11);
        await AssertRefused("valid only from", "host a");
        File.Delete(At("ca.key"));
        await AssertRefused("ca.key does not exist", "host a");

        await Run("ca rotate");
        await Run("host --all");

        Assert.NotNull(Load("a").Keys.Find(key));
    }

    [Fact, Needs(Need.OpenSsl)]
    public async Task In_a_rotation_each_step_trusts_the_one_before_and_none_can_be_skipped()
    {
        await Run("init --hosts a,b");
        var old = Load("a").Credentials.Authorities[0];

        await Step("ca rotate");
        await AssertRefused("under way", "ca rotate");
        await AssertRefused("host --all", "ca retire");
        await Step("host --all");
        await Step("ca retire");

        Assert.NotEqual(old, Assert.Single(Load("b").Credentials.Authorities));
        Assert.False(File.Exists(At("ca-old.key")));

        async Task Step(string command)
        {
            await Tool("cp", "a/ca.pem a/node.pem ..");
            await Run(command);
            await Tool("openssl", "verify -x509_strict -trusted ../ca.pem b/node.pem");
            await Tool("openssl", "verify -x509_strict -trusted b/ca.pem ../node.pem");
        }
    }

    private string NamesIn(string folder) =>
        string.Join(' ', new DirectoryInfo(At(folder)).GetFileSystemInfos().Select(entry => entry.Name).Order());

    private Task<string> InitYearsAgo(int years) =>
        new HostCommands(new(Root), DateTimeOffset.UtcNow.AddYears(-years), TextWriter.Null).InitAsync(["a"]);
}
