using KvMessages;
using KvMessages.Replica;
using KvNode.Ring;
using KvNode.Watches;

namespace KvNode.Tests.Watches;

public sealed class ResumeTokenTests
{
    private static readonly Dictionary<int, ChangeCursor> Cursors = new() { [0] = new(7, 0), [2] = new(9, 1L << 40) };

    [Fact]
    public void A_token_holds_only_for_its_prefix_and_placement()
    {
        var token = Tokens().Write(Cursors);
        Assert.Equal(Cursors, Tokens().Read(token));
        Assert.Null(Tokens(prefix: "").Read(token));
        Assert.Null(Tokens(third: "d:1").Read(token));
        Assert.Null(Tokens(copies: 2).Read(token));
    }

    [Fact]
    public void Any_other_text_is_no_token()
    {
        var tokens = Tokens();
        var token = tokens.Write(Cursors);
        string?[] texts =
        [
            null, token + token, new('A', 100_000), .. token.Select((_, at) => token[..at]),
            .. "A_=%\n\0é\ud800".SelectMany(c => token.Select((_, at) => token[..at] + c + token[(at + 1)..])),
        ];
        Assert.All(texts.Where(text => text != token), text => Assert.Null(tokens.Read(text)));
    }

    private static ResumeToken Tokens(string prefix = "k", string third = "c:1", int copies = 3) =>
        new(new ChangeFeeds(HashRing.Of("a:1", "b:1", third), Quorum.Majority(copies)), KeyPrefix.Of(prefix));
}
