using KvTesting.Platform;

namespace KvCluster.Tests.Locks;

/// <summary>A holder's output ends only when all processes of its command have, since each holds the pipe.</summary>
[Collection(nameof(SharedRing))]
[OnlyOn(Systems.Unix)]
public sealed class LockEndTests(SharedRing ring) : IDisposable
{
    private const string Stubborn = """sh -c '(trap "" TERM; echo started; exec sleep 600) & wait'""";

    private const string Guarded =
        """sh -c 'trap "trap - TERM; echo guarded" TERM; sleep 600 & echo started; wait; wait'""";

    private readonly Shell _shell = new(ring.Cluster[0].Url);

    public void Dispose() => _shell.Dispose();

    [Fact]
    public async Task A_lost_lease_ends_the_command_with_its_descendants_and_spares_the_successors_key()
    {
        using var holder = _shell.Start($"exec akka-kv lock lost --ttl 6s -- {Stubborn}");
        await Shell.Says(holder, "started");

        Assert.Equal("", await _shell.Run("akka-kv put lost successor"));
        await holder.WaitForExit(Shell.Limit);

        Assert.Equal(76, holder.ExitCode);
        Assert.Contains("The lock 'lost' was lost while the command ran", holder.Output);
        Assert.Equal("successor", await _shell.Run("akka-kv get lost"));
    }

    [Fact]
    public async Task The_command_does_not_outlive_a_holder_that_is_killed()
    {
        using var holder = _shell.Start($"exec akka-kv lock killed -- {Guarded}");
        await IsGuarded(holder);

        holder.Kill();
        await holder.WaitForExit(Shell.Limit);

        Assert.Contains("The holder of the lock was killed", holder.Output);
    }

    [Fact]
    public async Task The_command_does_not_outlive_the_lease_of_a_holder_that_is_stopped()
    {
        using var holder = _shell.Start($"exec akka-kv lock stopped --ttl 6s -- {Guarded}");
        await IsGuarded(holder);

        holder.Send(Signal.Stop);
        await Shell.Says(holder, "has stalled, so its command has been ended");
        holder.Send(Signal.Continue);
        await holder.WaitForExit(Shell.Limit);

        Assert.Contains("The lock 'stopped' was lost", holder.Output);
    }

    [Fact]
    public async Task What_a_terminated_command_leaves_running_is_ended_and_the_lock_is_freed()
    {
        using var holder = _shell.Start($"exec akka-kv lock terminated -- {Stubborn}");
        await Shell.Says(holder, "started");

        holder.Send(Signal.Terminate);
        await holder.WaitForExit(Shell.Limit);

        Assert.Equal(143, holder.ExitCode);
        Assert.Equal("5", await _shell.Run("akka-kv get terminated 2> /dev/null; echo $?"));
    }

    [Fact]
    public async Task An_interrupt_ends_the_wait_and_the_command_never_runs()
    {
        Assert.Equal("", await _shell.Run("akka-kv put awaited another --ttl 10m"));
        using var waiter = _shell.Start("exec akka-kv lock awaited -- echo began");
        await Shell.Says(waiter, "Waiting");

        waiter.Send(Signal.Interrupt);
        await waiter.WaitForExit(Shell.Limit);

        Assert.Equal(130, waiter.ExitCode);
        Assert.DoesNotContain("began", waiter.Output);
    }

    [Fact, Needs(Need.Linux)]
    public async Task Without_a_terminal_each_signal_is_passed_on_and_the_command_decides()
    {
        using var holder = _shell.Start(
            """
            exec env --default-signal setsid akka-kv lock signals --ttl 10m -- sh -c '
              for n in 1 2 3; do trap "echo got $n" $n; done; trap "exit 42" TERM
              sleep 600 & echo started; while :; do wait; done'
            """);
        await Shell.Says(holder, "started");

        foreach (var signal in new[] { Signal.Hangup, Signal.Interrupt, Signal.Quit })
        {
            holder.Send(signal);
            await Shell.Says(holder, $"got {signal}");
        }

        holder.Send(Signal.Terminate);
        await holder.WaitForExit(Shell.Limit);
        Assert.Equal((42, "started\ngot 1\ngot 2\ngot 3\n"), (holder.ExitCode, holder.Output));
    }

    [Fact, Needs(Need.Terminal)]
    public async Task A_terminals_interrupt_reaches_the_command_once()
    {
        using var terminal = _shell.Start(
            """
            echo 'trap "echo got it" INT; trap "exit 42" TERM; echo $PPID > holder
              sleep 600 & echo started; while :; do wait; done' > job
            mkfifo keys
            exec script -qec 'exec akka-kv lock keys -- sh job' /dev/null <> keys
            """);
        await Shell.Says(terminal, "started");

        Assert.Equal("", await _shell.Run(@"printf '\003' > keys"));
        await Shell.Says(terminal, "got it");
        Assert.Equal("", await _shell.Run("kill $(< holder)"));
        await terminal.WaitForExit(Shell.Limit);

        Assert.Equal((42, 1), (terminal.ExitCode, terminal.Output.Split("got it").Length - 1));
    }

    /// <summary>A holder tells its guard of the command just after its start, and passes no signal on before.</summary>
    private static async Task IsGuarded(ChildProcess holder)
    {
        await Shell.Says(holder, "started");
        holder.Send(Signal.Terminate);
        await Shell.Says(holder, "guarded");
    }
}
