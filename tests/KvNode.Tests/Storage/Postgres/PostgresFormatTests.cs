using KvMessages;
using KvNode.Storage.Postgres;
using static KvNode.Tests.Storage.Samples;

namespace KvNode.Tests.Storage.Postgres;

[Needs(Need.Postgres)]
public sealed class PostgresFormatTests
{
    [Theory]
    [InlineData("1")]
    [InlineData("2")]
    public void A_schema_rises_to_format_3_under_open_connections_and_keeps_its_rows(string former)
    {
        using var home = new PostgresTableHome();
        var settings = home.Settings("entries");
        using var table = home.Open("entries");
        using var session = new PostgresSession(settings);
        using var writer = table.OpenWriter();
        var old = Put("a", 1, expiresAt: 5);
        var locked = Put("b", 1).WithIntent(new Intent(Slot: 1, Version.Of(3, 0, 0), Version.Of(2, 0, 0)));
        writer.Merge([old]);
        if (former == "2")
            PostgresSchema.AllowTags(settings);
        Assert.Equal(former, FormatOf(session));

        PostgresSchema.AllowIntents(settings);
        writer.Merge([locked]);

        Assert.Equal("3", FormatOf(session));
        using var again = home.Open("entries");
        using var reader = again.OpenReader();
        var found = new Entry?[2];
        reader.Find([old.Key, locked.Key], found);
        Assert.Equal(old, found[0]);
        Assert.Equal(locked.Intent, found[1]?.Intent);
    }

    [Fact]
    public void Format_3_stays_whatever_is_allowed_afterwards()
    {
        using var home = new PostgresTableHome();
        var settings = home.Settings("entries");
        using var table = home.Open("entries");
        using var session = new PostgresSession(settings);

        PostgresSchema.AllowIntents(settings);
        PostgresSchema.AllowIntents(settings);
        PostgresSchema.AllowTags(settings);

        Assert.Equal("3", FormatOf(session));
    }

    private static string? FormatOf(PostgresSession session) =>
        session.Text("SELECT value FROM meta WHERE name = 'format'");
}
