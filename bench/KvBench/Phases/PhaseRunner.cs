namespace KvBench.Phases;

/// <summary>Runs the phases of a long benchmark, so that one that fails or hangs costs only its own figures.</summary>
/// <param name="cancellation">Ends the whole run.</param>
internal sealed class PhaseRunner(Report report, CancellationToken cancellation)
{
    /// <summary>A phase that has not ended this long after its token was cancelled is left behind.</summary>
    private static readonly TimeSpan Grace = TimeSpan.FromSeconds(10);

    /// <param name="phase">Its token is cancelled at the limit.</param>
    public async Task Run(string name, TimeSpan limit, Func<CancellationToken, Task> phase)
    {
        cancellation.ThrowIfCancellationRequested();
        report.Say($"{name} ...");
        using var abandon = new CancellationTokenSource();
        using var end = CancellationTokenSource.CreateLinkedTokenSource(cancellation);
        var token = end.Token;
        using var link = token.Register(() => abandon.CancelAfter(Grace));
        end.CancelAfter(limit);
        try
        {
            await Task.Run(() => phase(token), CancellationToken.None).WaitAsync(abandon.Token);
        }
        catch (Exception error)
        {
            var cause = cancellation.IsCancellationRequested ? ", interrupted"
                : token.IsCancellationRequested ? $" at its limit of {limit.TotalSeconds:F0} s"
                : "";
            report.Say($"{error}");
            report.Note($"**{name} FAILED{cause}:** {error.Message.Split('\n')[0]}");
        }
    }
}
