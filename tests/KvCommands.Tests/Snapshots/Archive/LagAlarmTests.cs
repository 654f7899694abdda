using KvCommands.Snapshots.Archive;
using Microsoft.Extensions.Time.Testing;

namespace KvCommands.Tests.Snapshots.Archive;

public sealed class LagAlarmTests : IDisposable
{
    private readonly FakeTimeProvider _time = new();
    private readonly StringWriter _said = new();
    private readonly LagAlarm _alarm;

    public LagAlarmTests() => _alarm = new(new(_said, isTerminal: false, _time), _time);

    public void Dispose()
    {
        _alarm.Dispose();
        _said.Dispose();
    }

    [Fact]
    public void It_warns_each_minute_although_nothing_calls_it()
    {
        _alarm.TakePoint(TimeSpan.FromSeconds(5));

        Assert.Empty(After(54));
        Assert.Contains("Warning: The newest point lacks the writes of the last 60 s.", After(1));
        Assert.Empty(After(59));
        Assert.Contains("the last 120 s.", After(1));
    }

    [Fact]
    public void It_warns_of_a_follower_that_never_gets_a_point() =>
        Assert.Contains("no point in the 60 s since it started", After(60));

    [Fact]
    public void Points_that_are_old_when_they_are_stored_get_one_warning_until_one_is_recent()
    {
        _alarm.TakePoint(TimeSpan.FromSeconds(70));
        Assert.Contains("the last 70 s.", After(5));

        _alarm.TakePoint(TimeSpan.FromSeconds(70));
        Assert.Empty(After(5));

        _alarm.TakePoint(TimeSpan.FromSeconds(1));
        Assert.Equal("The newest point is recent again.", After(58).Trim());
    }

    private string After(int seconds)
    {
        _time.Advance(TimeSpan.FromSeconds(seconds));
        var text = _said.ToString();
        _said.GetStringBuilder().Clear();
        return text;
    }
}
