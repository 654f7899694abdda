namespace Pbm.Tests;

/// <summary>What somebody at a terminal types.</summary>
public sealed class EditingTests
{
    [Theory]
    [InlineData("ab|c", ConsoleKey.X, false, "abx|c")]
    [InlineData("ab|c", ConsoleKey.Backspace, false, "a|c")]
    [InlineData("|abc", ConsoleKey.Backspace, false, "|abc")]
    [InlineData("ab|c", ConsoleKey.Delete, false, "ab|")]
    [InlineData("abc|", ConsoleKey.Delete, false, "abc|")]
    [InlineData("ab|c", ConsoleKey.LeftArrow, false, "a|bc")]
    [InlineData("|abc", ConsoleKey.LeftArrow, false, "|abc")]
    [InlineData("abc|", ConsoleKey.RightArrow, false, "abc|")]
    [InlineData("ab|c", ConsoleKey.Home, false, "|abc")]
    [InlineData("ab|c", ConsoleKey.E, true, "abc|")]
    [InlineData("ab|c", ConsoleKey.U, true, "|c")]
    [InlineData("ab|c", ConsoleKey.K, true, "ab|")]
    [InlineData("kv get key |now", ConsoleKey.W, true, "kv get |now")]
    [InlineData("ab|c", ConsoleKey.F5, false, "ab|c")]
    public void Keys_edit_the_line(string before, ConsoleKey key, bool control, string after)
    {
        var letter = key is >= ConsoleKey.A and <= ConsoleKey.Z && !control ? char.ToLowerInvariant((char)key) : '\0';
        var line = new EditedLine(before.Replace("|", ""), before.IndexOf('|'))
            .Press(new ConsoleKeyInfo(letter, key, shift: false, alt: false, control));
        Assert.Equal(after, line.Text.Insert(line.Cursor, "|"));
    }

    [Theory]
    [InlineData('€', "ab€|c")]
    [InlineData('\u0005', "abc|")]
    public void Ctrl_with_Alt_types_the_character_of_AltGr_if_the_key_has_one(char typed, string after)
    {
        var line = new EditedLine("abc", 2)
            .Press(new ConsoleKeyInfo(typed, ConsoleKey.E, shift: false, alt: true, control: true));
        Assert.Equal(after, line.Text.Insert(line.Cursor, "|"));
    }

    [Fact]
    public void History_goes_back_and_forth_and_outlives_the_run()
    {
        var file = Path.GetTempFileName();
        try
        {
            var history = new History(file);
            foreach (var line in new[] { "a", "b", "b", "" })
                history.Add(line);

            history = new History(file);
            history.Begin();
            Assert.Equal(("b", "a", null), (history.Back(), history.Back(), history.Back()));
            Assert.Equal(("b", "", ""), (history.Forward(), history.Forward(), history.Forward()));
        }
        finally
        {
            File.Delete(file);
        }
    }
}
