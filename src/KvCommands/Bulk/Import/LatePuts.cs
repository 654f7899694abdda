namespace KvCommands.Bulk.Import;

/// <summary>
/// Makes sure that no node still holds an unconfirmed put. A put gets its version when the node runs it, so a late one
/// replaces whatever was written meanwhile.
/// </summary>
/// <remarks>
/// A put may start during the first two thirds of the wait between the two checks, so the last third must cover
/// <c>kv.replication.deadline</c>.
/// </remarks>
internal sealed class LatePuts(RingProbe probe, ImportSettings settings, Action<string> note, TimeProvider time)
{
    private Uri[] _stopped = [];

    /// <summary>The user's word covers the nodes that are silent now, not one that hangs later in the run.</summary>
    public async Task AssumeStoppedAsync(IEnumerable<Uri> nodes) =>
        _stopped = [.. (await probe.FindSilentAsync(nodes)).Select(silent => silent.Node)];

    /// <summary>A stopped node has lost its puts. One that has just woken up answers while it runs them.</summary>
    /// <exception cref="CommandFailure">A node may hang.</exception>
    public async Task RuleOutAsync(IReadOnlyList<Uri> nodes)
    {
        await RequireNoneSilentAsync(nodes);
        note($"Waiting {settings.LongestBatch.TotalSeconds:0.#} s for the nodes to finish any unconfirmed puts.");
        using var pause = new PeriodicTimer(settings.LongestBatch, time);
        await pause.WaitForNextTickAsync();
        await RequireNoneSilentAsync(nodes);
    }

    private async Task RequireNoneSilentAsync(IReadOnlyList<Uri> nodes)
    {
        if (await probe.FindSilentAsync(nodes.Except(_stopped)) is not [_, ..] silent)
            return;
        var names = silent.Select(one => $"{RingFingerprint.Show(one.Node)} ({one.Reason})");
        throw new CommandFailure(
            ExitCode.OutcomeUnknown,
            $"The {settings.Wording.Noun} left unconfirmed puts, and a node may hang: {string.Join(", ", names)}. "
            + "On waking up, it could apply them over later writes. Continue once it answers or is stopped, and "
            + "until then let no client write these keys. If its machine is off, add --assume-stopped.");
    }
}
