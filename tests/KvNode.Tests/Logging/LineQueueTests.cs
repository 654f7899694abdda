using System.Text;
using KvNode.Logging;

namespace KvNode.Tests.Logging;

public sealed class LineQueueTests
{
    private static readonly TimeSpan Never = TimeSpan.FromDays(1);

    private readonly TaskCompletionSource _isRead = new();
    private readonly StringBuilder _written = new();
    private int _room = int.MaxValue;

    [Fact]
    public void A_stream_that_is_read_gets_the_lines_of_each_thread_in_order()
    {
        using var queue = Open(capacity: 8 << 20);
        _isRead.SetResult();
        static List<string> LinesOf(int thread) => [.. Enumerable.Range(0, 10_000).Select(i => $"{thread} é {i}")];

        Parallel.For(0, 4, thread => LinesOf(thread).ForEach(line => queue.Add("a", line + "\n")));

        var lines = Flushed(queue).Split('\n').ToLookup(line => line.Split(' ')[0]);
        Assert.All(Enumerable.Range(0, 4), thread => Assert.Equal(LinesOf(thread), lines[$"{thread}"].ToList()));
        Assert.Empty(queue.CountDropped());
    }

    [Fact]
    public void Lines_beyond_the_capacity_are_counted_by_category_and_reported_once()
    {
        using var queue = Open(capacity: 2000);
        var line = new string('é', 500) + "\n";

        foreach (var category in "aaabb")
            queue.Add($"{category}", line);
        _isRead.SetResult();
        Flushed(queue);
        queue.Add("a", "next\n");

        Assert.Equal($"{line}{line}1 of a\n2 of b\nnext\n", Flushed(queue));
        Assert.Equal(new Dictionary<string, long> { ["a"] = 1, ["b"] = 2 }, queue.CountDropped());
    }

    [Fact]
    public void A_flush_gives_up_at_either_limit()
    {
        using var queue = Open(capacity: 2000);
        queue.Add("a", "line\n");

        Assert.False(queue.Flush(TimeSpan.FromMilliseconds(10), Never));
        Assert.False(queue.Flush(Never, TimeSpan.FromMilliseconds(10)));

        _isRead.SetResult();
        Assert.Equal("line\n", Flushed(queue));
    }

    [Fact]
    public void Closing_counts_the_waiting_and_the_dropped_lines_in_the_last_line()
    {
        using var queue = Open(capacity: 20_000);
        var line = new string('x', 5000) + "\n";
        foreach (var category in "aaaaabb")
            queue.Add($"{category}", line);

        queue.Close(lastCategory: "a");
        queue.Add("b", "too late\n");
        _isRead.SetResult();

        // The first line may already have been taken for writing.
        Assert.Contains(Flushed(queue), new[] { $"{line}2 of b\n4 of a\n", "2 of b\n5 of a\n" });
    }

    [Fact]
    public void A_torn_line_is_ended_and_counted_and_a_lost_notice_is_repeated()
    {
        using var queue = Open(capacity: 2000);
        _isRead.SetResult();

        foreach (var (room, line) in new[] { (2, "one\n"), (0, "two\n"), (7, "three\n"), (100, "four\n") })
        {
            _room = room;
            queue.Add("a", line);
            Flushed(queue);
        }

        Assert.Equal("on\nthree\nfour\n2 of a\n", Flushed(queue));
        Assert.Equal(2, queue.CountDropped()["a"]);
    }

    [Fact]
    public void The_pieces_of_a_console_line_stay_together()
    {
        using var queue = Open(capacity: 2000);
        using var console = new LineWriter(queue) { NewLine = "\n" };
        _isRead.SetResult();

        console.Write('a');
        queue.Add("log", "event\n");
        console.WriteLine("b");

        Assert.Equal("event\nab\n", Flushed(queue));
    }

    private LineQueue Open(int capacity) => new(Write, capacity, (category, count) => $"{count} of {category}\n");

    private int Write(ReadOnlySpan<byte> bytes)
    {
        _isRead.Task.Wait();
        var count = Math.Min(_room, bytes.Length);
        _room -= count;
        _written.Append(Encoding.UTF8.GetString(bytes[..count]));
        return count;
    }

    private string Flushed(LineQueue queue)
    {
        Assert.True(queue.Flush(Eventually.Patience, Eventually.Patience));
        return _written.ToString();
    }
}
