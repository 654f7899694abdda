using System.CommandLine;

namespace KvCommands.Tests.Snapshots.Archive;

public sealed class PointOptionTests
{
    [Theory]
    [InlineData("2030-01-31T12:00:00.123Z", "2030-01-31T12:00:00.123Z")]
    [InlineData("2030-01-31T12:00:00.123999999Z", "2030-01-31T12:00:00.123Z")]
    [InlineData("2030-01-31T13:00:00,123456789+01:00", "2030-01-31T12:00:00.123Z")]
    [InlineData("2030-01-31 13:00:00.123456+01", "2030-01-31T12:00:00.123Z")]
    [InlineData("2030-01-31T12:00:00", null)]
    [InlineData("2030-01-31", null)]
    public void A_time_needs_a_zone_and_may_be_written_as_other_programs_print_it(string text, string? meant)
    {
        var at = PointOption.Create("restore");

        var parsed = new Command("restore") { at }.Parse(["--at", text]);

        Assert.Equal(meant, parsed.Errors.Count > 0 ? null : Cells.Time(parsed.GetValue(at)!.Value));
    }
}
