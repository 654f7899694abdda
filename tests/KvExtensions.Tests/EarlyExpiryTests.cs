namespace KvExtensions.Tests;

public sealed class EarlyExpiryTests
{
    [Fact]
    public async Task A_set_without_a_write_window_does_not_wait_for_an_entry_that_a_jump_of_the_clocks_has_expired()
    {
        using var app = new HeldCache();
        app.Store.KnowsTimely = false;
        app.Store.DelaysAbsence = true;

        await app.Write("new");

        Assert.Equal("new", await app.Read());
    }
}
