using CliWrap;
using KvTesting.Processes;

namespace KvTesting.Disks;

/// <summary>
/// Delays <c>fsync</c> and <c>fdatasync</c> in the processes that preload its library. Attaching <c>strace</c> would
/// save the compiler, but needs root on most systems and slows every other system call too.
/// </summary>
internal sealed class SlowSyncs
{
    private readonly string _library;
    private readonly string _delayFile;

    /// <param name="folder">Must outlive the processes.</param>
    public SlowSyncs(string folder)
    {
        _library = Path.Combine(folder, "slow-syncs.so");
        _delayFile = Path.Combine(folder, "sync-delay");
        Compile();
        Delay(TimeSpan.Zero);
    }

    public void AddTo(IDictionary<string, string> environment)
    {
        environment["LD_PRELOAD"] = _library;
        environment["SYNC_DELAY_FILE"] = _delayFile;
    }

    public void Delay(TimeSpan delay)
    {
        // A sync must never find the file half written.
        File.WriteAllText(_delayFile + ".new", $"{(long)delay.TotalMilliseconds}");
        File.Move(_delayFile + ".new", _delayFile, overwrite: true);
    }

    private void Compile()
    {
        var source = Repository.PathOf("tests/KvTesting/Disks/slow-syncs.c");
        Cli.Wrap("cc").WithArguments(["-shared", "-fPIC", "-o", _library, source]).Succeed();
    }
}
