using System.Text.Unicode;

namespace KvMessages.Tests;

public sealed class KeyPrefixTests
{
    /// <summary>The code points around each change in UTF-8's length, and around the surrogates.</summary>
    private static readonly string[] Edges =
    [
        "", "\0", "\u007f", "\u0080", "\u00bf", "\u00c0", "\u07ff", "\u0800", "\ud7ff", "\ue000", "\uffff",
        "\U00010000", "\U0010ffff",
    ];

    [Theory]
    [InlineData("", null)]
    [InlineData("user/", "user0")]
    [InlineData("a\u00bf", "a\u00c0")]
    [InlineData("a\ud7ff", "a\ue000")]
    [InlineData("a\U0010ffff", "b")]
    [InlineData("\U0010ffff\U0010ffff", null)]
    public void A_prefix_ends_at_the_next_code_point(string prefix, string? end) =>
        Assert.Equal(end, KeyPrefix.Of(prefix).End?.ToString());

    [Theory]
    [InlineData(0)]
    [InlineData(Key.MaxBytes - 4)]
    [InlineData(Key.MaxBytes - 3)]
    [InlineData(Key.MaxBytes - 1)]
    public void The_bounds_are_valid_keys_and_enclose_exactly_the_keys_with_the_prefix(int padding)
    {
        var texts = (
            from first in Edges
            from second in Edges
            let text = new string('k', padding) + first + second
            where Encoding.UTF8.GetByteCount(text) <= Key.MaxBytes
            select text).ToList();
        var keys = texts.Where(text => text != "").Append("l").Select(Key.Of).ToList();

        foreach (var prefix in texts.Select(text => KeyPrefix.Of(text)))
        {
            Assert.True(prefix.End is null || Utf8.IsValid(prefix.End.Utf8.Span));
            Assert.Equal(
                keys.Where(prefix.Matches),
                keys.Where(key => key.CompareTo(prefix.Start) >= 0 && !(prefix.End?.CompareTo(key) <= 0)));
        }
    }
}
