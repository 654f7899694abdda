namespace KvCluster.Tests.Conditions;

/// <summary>Runs docs/use/recipes.md.</summary>
[Collection(nameof(SharedRing))]
[Needs(Need.Curl)]
public sealed class RecipeTests(SharedRing ring)
{
    /// <summary>
    /// The next write gets a 504: with <c>fault=answer</c> after it has applied, with <c>fault=request</c> without.
    /// </summary>
    private const string Faults =
        """
        eval "real_$(declare -f kv)"
        sleep() { :; }
        kv() {
          [[ $1 = P* && $fault ]] || { real_kv "$@"; return; }
          [[ $fault = request ]] || real_kv "$@"
          fault= status=504 etag= body='{"outcome":"unknown"}'
        }

        """;

    private static readonly RecipePage Page = new("recipes.md");

    [Fact]
    public async Task Each_example_prints_what_the_page_says()
    {
        Assert.All(Page.Blocks, block => Assert.Contains(block[0], (string[])["bash", "text"]));
        Assert.Equal(6, Page.Blocks.Count(block => block[0] == "text"));

        Assert.Equal(Page.All("text"), await RecipePage.Run(ring, Page.All("bash")));
    }

    [Theory]
    [InlineData("fault=answer; append a x; append a y; kv GET a; echo $body", "x y")]
    [InlineData("append b x; fault=request; append b y; kv GET b; echo $body", "x y")]
    [InlineData("fault=answer; allow c 5 60000ms || kv GET c; echo $body", "1")]
    [InlineData("fault=answer; reserve g me && ! reserve g you && echo $body", "me")]
    [InlineData("fault=request; reserve h me && kv GET h && echo $body", "me")]
    [InlineData("fault=answer; take d 60000ms && fault=answer && renew d 60000ms && release d; echo $status", "202")]
    [InlineData("take e 60000ms; fault=request; renew e 60000ms || echo failed", "failed")]
    [InlineData("take f 60000ms; fault=answer; take f 60000ms || echo failed", "failed")]
    public async Task A_recipe_stays_right_after_an_unknown_outcome(string script, string printed) =>
        Assert.Equal(printed + "\n", await RunWithFunctions(script));

    [Theory]
    [InlineData("for i in {1..12}; do allow crowd 3 600000ms && echo in & done; wait", "in\nin\nin")]
    [InlineData("kv PUT rare --data-raw 5; for i in {1..8}; do buy rare 2 && echo sold & done; wait", "sold\nsold")]
    [InlineData("allow window 1 300ms; until allow window 1 300ms; do :; done; echo $body", "1")]
    [InlineData("for i in {1..6}; do reserve wanted $i && echo mine & done; wait", "mine")]
    public async Task A_recipe_admits_as_many_as_it_should(string script, string printed) =>
        Assert.Equal(printed + "\n", await RunWithFunctions(script));

    [Fact]
    public async Task A_holder_that_asks_again_at_once_lets_a_waiter_in() =>
        Assert.Equal("served\n", await RunWithFunctions(
            """
            unset -f sleep
            take eager 600000ms
            (acquire eager 600000ms && kv PUT eager.served -d yes && release eager) &
            until kv GET eager.served; [[ $status = 200 ]]; do release eager; acquire eager 600000ms; done
            wait; echo served
            """));

    private Task<string> RunWithFunctions(string script) => RecipePage.Run(ring, Page.Functions + Faults + script);
}
