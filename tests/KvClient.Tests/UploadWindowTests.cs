using Akka.Kv.Client.Transport.Nodes;

namespace Akka.Kv.Client.Tests;

/// <summary>With an attempt timeout of 5 s, a delivery counts for 2 s from when it was sent.</summary>
public sealed class UploadWindowTests
{
    private const int Floor = 128 << 10;

    private static readonly TimeSpan AttemptTimeout = TimeSpan.FromSeconds(5);

    [Theory]
    [InlineData(1, Floor)]
    [InlineData(4, Floor / 4)]
    public void The_URLs_share_the_floor(int urls, long limit) =>
        Assert.Equal(limit, new UploadWindow(urls, AttemptTimeout).Limit(TimeSpan.Zero));

    /// <param name="deliveries">For each: its bytes, when it was sent in ms, and the bytes in flight then.</param>
    [Theory]
    [InlineData("sent together", 1300, 300, new[] { 100, 0, 100, 100, 0, 200, 100, 0, 300 })]
    [InlineData("sent one by one", 1300, 100, new[] { 100, 0, 100, 100, 400, 100, 100, 800, 100 })]
    [InlineData("a small one that passed large ones", 100, 10, new[] { 10, 0, 5000 })]
    [InlineData("just in time", 2000, 100, new[] { 100, 0, 100 })]
    [InlineData("too slow", 2001, 0, new[] { 100, 0, 100 })]
    [InlineData("the fullest has aged", 2500, 200, new[] { 500, 0, 900, 150, 1000, 150, 150, 1000, 200 })]
    [InlineData("confirmed out of order", 2500, 100, new[] { 100, 1000, 400, 300, 0, 300 })]
    public void The_credit_is_what_was_delivered_but_no_more_than_was_in_flight(
        string name, int now, long credit, int[] deliveries)
    {
        var window = new UploadWindow(urls: 1, AttemptTimeout);

        foreach (var delivery in deliveries.Chunk(3))
            window.Delivered(delivery[0], TimeSpan.FromMilliseconds(delivery[1]), delivery[2]);

        Assert.Equal((name, Floor + (credit * 3 / 2)), (name, window.Limit(TimeSpan.FromMilliseconds(now))));
    }

    [Theory]
    [InlineData(1, 2048)]
    [InlineData(3, 682)]
    public void Bodies_of_up_to_2_KiB_divided_by_the_URLs_need_no_window(int urls, int largest) =>
        Assert.Equal(
            (false, true), (UploadWindow.IsNeededBy(largest, urls), UploadWindow.IsNeededBy(largest + 1, urls)));
}
