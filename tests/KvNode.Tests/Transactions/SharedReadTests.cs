using KvNode.Transactions;

namespace KvNode.Tests.Transactions;

public sealed class SharedReadTests
{
    private readonly List<(TimeSpan Until, Action<ClientReply> Answer)> _reads = [];
    private readonly List<string> _answers = [];
    private readonly SharedRead _shared;

    public SharedReadTests() => _shared = new SharedRead((until, answer) => _reads.Add((until, answer)));

    [Fact]
    public void Those_who_join_during_a_read_share_the_next_one_which_lasts_for_the_most_patient()
    {
        Join("early", seconds: 1);
        Join("patient", seconds: 9);
        Join("hasty", seconds: 2);
        Assert.Single(_reads);

        Answer(read: 0);
        Assert.Equal(["early 0"], _answers);
        Answer(read: 1);

        Assert.Equal(["early 0", "patient 1", "hasty 1"], _answers);
        Assert.Equal([1, 9], _reads.Select(read => read.Until.Seconds));
    }

    [Fact]
    public void No_answer_is_kept_for_later()
    {
        Join("first", seconds: 1);
        Answer(read: 0);

        Join("second", seconds: 1);
        Answer(read: 1);

        Assert.Equal(["first 0", "second 1"], _answers);
    }

    private void Join(string name, int seconds) =>
        _shared.Join(TimeSpan.FromSeconds(seconds), reply => _answers.Add($"{name} {reply.Acks}"));

    private void Answer(int read) => _reads[read].Answer(new NotFound(Acks: read, From: 3));
}
