using System.Text.RegularExpressions;

namespace KvCluster.Tests.Snapshots;

[Collection(nameof(SharedRing))]
[Needs(Need.SeaweedFs, Need.Curl, Need.ShellTools)]
public sealed class S3Tests(SharedRing ring, Seaweed s3) : IClassFixture<Seaweed>, IDisposable
{
    private readonly Shell _shell = new(ring.Cluster[0].Url);

    public void Dispose() => _shell.Dispose();

    [Fact]
    public async Task A_path_that_needs_escaping_is_saved_to_restored_from_and_pruned_but_not_with_a_wrong_key()
    {
        await s3.CreateBucket(_shell, "backups");
        var place = $"'s3://backups/a b+ü' {s3.Options}";
        var save = $"akka-kv snapshot save {place} --prefix from-s3/ --timeout 1m";

        Assert.EndsWith("Restored 1 entry.\nsaved", await Run(
            $"""
            akka-kv put from-s3/k saved
            {save}
            akka-kv delete from-s3/k
            akka-kv snapshot restore {place} --timeout 1m
            akka-kv get from-s3/k
            """));

        Assert.Matches(@"\nPruned .*\n1\n.*Cannot list s3://backups.*Check the credentials.*$", await Run(
            $"""
            {save} --keep 1
            akka-kv snapshot list {place} --json | wc -l
            AWS_SECRET_ACCESS_KEY=wrong akka-kv snapshot verify {place}
            """));
    }

    [Fact]
    public async Task A_bucket_with_Object_Lock_is_saved_to_pruned_and_restored_from_through_faults()
    {
        await s3.CreateBucket(_shell, "locked", withObjectLock: true);
        using var proxy = new FaultyS3(s3.Port);
        var place = $"s3://locked/kv {proxy.Options} --timeout 1m";
        var save = $"akka-kv snapshot save {place} --prefix locked/ --keep 1";

        // More often than the SDK tries. The server has stored the part each time.
        proxy.Tamper = Spoil("^PUT .*gz[ ?]", 4, _ => Refusal(503, "SlowDown"));
        Assert.Matches(@"SlowDown.*Trying again.*\nSaved 1 entry", await Run($"akka-kv put locked/k saved; {save}"));

        // The part is stored, but the save hears otherwise, and cannot list its files to remove them.
        proxy.Tamper = Spoil("^PUT .*gz[ ?]|^GET .*prefix=kv%2F2", 99, _ => Refusal(403, "AccessDenied"));
        Assert.Contains("is unfinished, and a later save will remove it", await Run(save));

        proxy.Tamper = Spoil("^PUT .*gz[ ?]", 1, _ => Refusal(507, "StorageFull"));
        Assert.Matches(@"^Hid the unfinished snapshot .*\nSaved .*\n.*\nHid 2.* delete markers", await Run(save));

        proxy.Tamper = Spoil("^GET .*gz[ ?]", 4, answer => answer[..^10]);
        Assert.Matches(@"(?s)Trying again.*Restored 1 entry\.\nsaved$", await Run(
            $"akka-kv delete locked/k; akka-kv snapshot restore {place}; akka-kv get locked/k"));

        var versions = await Run(s3.Curl("locked?versions="));
        Assert.Equal(2, Regex.Count(versions, @"<Version><Key>[^<]*snapshot\.json<"));
    }

    [Fact]
    public async Task A_save_outlasts_the_file_that_held_its_keys()
    {
        await s3.CreateBucket(_shell, "profile");
        using var proxy = new FaultyS3(s3.Port);
        var file = await Run("echo \"$PWD/credentials\"");
        proxy.Tamper = (_, answer) =>
        {
            File.Delete(file);
            return answer;
        };

        Assert.Contains("Saved 1 entry", await Run(
            $"""
            printf '[default]\naws_access_key_id=%s\naws_secret_access_key=%s\n' \
                "$AWS_ACCESS_KEY_ID" "$AWS_SECRET_ACCESS_KEY" > credentials
            unset AWS_ACCESS_KEY_ID AWS_SECRET_ACCESS_KEY
            export AWS_SHARED_CREDENTIALS_FILE='{file}' AWS_EC2_METADATA_DISABLED=true
            akka-kv put profile/k saved
            akka-kv snapshot save s3://profile/kv {proxy.Options} --prefix profile/ --timeout 1m
            """));
    }

    [Fact]
    public async Task A_ring_is_founded_from_a_bucket()
    {
        await s3.CreateBucket(_shell, "founding");
        Assert.Contains("Saved 1 entry", await Run(
            $"""
            akka-kv put founding/k saved
            akka-kv snapshot save s3://founding/kv {s3.Options} --prefix founding/ --timeout 1m
            """));

        using var founded = Cluster.Of(1);
        foreach (var (name, value) in Seaweed.Variables)
            founded[0].Variables[name] = value;
        await founded.StartStopped(["--restore", "s3://founding/kv", .. s3.Options.Split(' ')]);

        using var client = new RawClient(founded[0].Url);
        Assert.Equal("saved", (await client.Get("founding/k")).Body);
    }

    private static string Refusal(int status, string code) =>
        ScriptedServer.Answer(status, "application/xml", $"<Error><Code>{code}</Code><Message>No</Message></Error>");

    private static Func<string, string, string> Spoil(string requests, int times, Func<string, string> spoil) =>
        (request, answer) => Regex.IsMatch(request, requests) && times-- > 0 ? spoil(answer) : answer;

    private Task<string> Run(string script) => _shell.Run($"{Seaweed.Credentials}; {script}");
}
