using KvCommands.Snapshots.Archive;

namespace KvCommands.Tests.Snapshots;

/// <summary>The trial of the credentials that precedes a follower's uploads.</summary>
public sealed class S3AccessTests : S3Test
{
    [Theory]
    [InlineData("PUT", 403, "InvalidAccessKeyId")]
    [InlineData("PUT", 400, "ExpiredToken")]
    [InlineData("GET", 403, "AccessDenied")]
    public void Refused_credentials_end_a_follower(string method, int status, string code)
    {
        using var store = Open();
        Refuse(method, status, code);

        var refusal = Assert.Throws<CredentialsRefused>(store.RequireAccess);

        Assert.EndsWith("Check the credentials, and their permissions for the bucket.", refusal.Message);
        Assert.False(FollowContext.MayPass(refusal));
    }

    [Fact]
    public void A_wrong_clock_is_no_refusal_of_the_credentials()
    {
        using var store = Open();
        Refuse("PUT", 403, "RequestTimeTooSkewed");

        Assert.True(FollowContext.MayPass(Assert.Throws<StoreFailure>(store.RequireAccess)));
    }

    [Theory]
    [InlineData("HEAD", "AccessDenied", 0)]
    [InlineData("PUT", "QuotaExceeded", 0)]
    [InlineData("DELETE", "AccessDenied", 1)]
    public void The_trial_needs_neither_room_nor_deletions_and_leaves_at_most_one_file(
        string refused, string code, int left)
    {
        using var store = Open();
        Refuse(refused, 403, code);

        store.RequireAccess();
        store.RequireAccess();

        Assert.Equal(left, store.Folders().SelectMany(store.Files).Count());
        Assert.Empty(new SnapshotCatalog(store).List());
    }

    [Fact]
    public void A_bucket_that_neither_deletes_nor_replaces_passes_every_trial()
    {
        using var store = Open();
        Refuse("DELETE", 403, "AccessDenied");
        store.RequireAccess();
        Bucket.Intercept = http => http.Request.Method == "GET" ? null : FakeBucket.Refuse(http, 403, "AccessDenied");

        Assert.Null(Record.Exception(store.RequireAccess));
    }

    [Fact]
    public void An_archived_file_of_an_earlier_trial_does_not_stop_a_follower()
    {
        using var store = Open();
        Refuse("DELETE", 403, "AccessDenied");
        store.RequireAccess();
        Bucket.Intercept = http => http.Request is { Method: "GET", Path.Value: "/bucket/kv/access-check/access-check" }
            ? FakeBucket.Refuse(http, 403, "InvalidObjectState")
            : null;

        Assert.Null(Record.Exception(store.RequireAccess));
    }

    private void Refuse(string method, int status, string code) =>
        Bucket.Intercept = http => http.Request.Method == method ? FakeBucket.Refuse(http, status, code) : null;
}
