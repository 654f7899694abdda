using KvPlatform.Processes;

namespace KvPlatform.Tests.Processes;

public sealed class TerminalFactsTests
{
    [Theory]
    [InlineData(EndSignals.Interrupt, true, false, true, true)]
    [InlineData(EndSignals.Quit, true, false, true, true)]
    [InlineData(EndSignals.Terminate, true, true, true, false)]
    // In the background, without a terminal, or with a child that has made a group of its own.
    [InlineData(EndSignals.Interrupt, false, false, true, false)]
    [InlineData(EndSignals.Quit, false, false, false, false)]
    [InlineData(EndSignals.Hangup, false, true, true, true)]
    // As the leader of the session, and as a request to reload.
    [InlineData(EndSignals.Hangup, false, true, false, false)]
    [InlineData(EndSignals.Hangup, true, false, true, false)]
    public void A_signal_has_reached_the_child_only_if_the_terminal_sends_it_there(
        int signal, bool isInForeground, bool hasClosed, bool sharesJob, bool hasReached) =>
        Assert.Equal(hasReached, new TerminalFacts(isInForeground, hasClosed, sharesJob).HasReachedChild(signal));
}
