namespace KvCommands.Tests.Bulk;

public sealed class RingFingerprintTests
{
    [Theory]
    [InlineData("http://a", "1", "http://b", "1", "1")]
    [InlineData("http://a http://b", null, "http://B:80/ http://c", null, null)]
    [InlineData("http://a", "1", "http://a", null, "1")]
    [InlineData("http://a", null, "http://a", "1", "1")]
    public void The_same_identity_or_else_a_shared_url_is_the_same_ring(
        string oldUrls, string? oldIdentity, string urls, string? identity, string? kept)
    {
        var fingerprint = Of(urls, identity).Continue(Of(oldUrls, oldIdentity));

        Assert.Equal(kept, fingerprint.Identity);
        Assert.Equal(Of(urls, identity).Nodes, fingerprint.Nodes);
    }

    [Theory]
    [InlineData("1", "http://a", "2", "the ring 1 at http://a, but this is the ring 2")]
    [InlineData("1", "http://b", null, "used http://a, and this one uses none of these URLs")]
    [InlineData(null, "http://a:81", "1", "add one of them to --url")]
    public void Any_other_ring_is_refused(string? oldIdentity, string urls, string? identity, string message) =>
        Assert.Contains(
            message,
            Assert.Throws<CommandFailure>(() => Of(urls, identity).Continue(Of("http://a", oldIdentity))).Message);

    private static RingFingerprint Of(string urls, string? identity) =>
        new([.. urls.Split(' ').Select(url => new Uri(url))], identity);
}
