using KvTesting.Platform;

namespace KvCluster.Tests.Locks;

/// <summary>A holder's output ends only when all processes of its command have, since each holds the pipe.</summary>
[Collection(nameof(SharedRing))]
[OnlyOn(Systems.Unix)]
public sealed class LockOrphanTests(SharedRing ring) : IDisposable
{
    /// <summary>The worker has neither its parent nor its variables by the time that it speaks.</summary>
    private const string Jobs =
        """
        mkfifo orphaned
        echo 'trap "" TERM; read line < orphaned; echo started; exec sleep 600' > worker
        echo 'for n in {3..254} {256..999}; do eval "exec $n>&-"; done; exec "$@"' > closing
        echo '(env -i PATH="$PATH" "$@" sh worker &); echo > orphaned; exec sleep 600' > job

        """;

    private readonly Shell _shell = new(ring.Cluster[0].Url);

    public void Dispose() => _shell.Dispose();

    [Theory]
    [InlineData(Signal.Terminate)]
    [InlineData(Signal.Kill)]
    public async Task An_orphan_without_variables_ends_with_the_holder(int signal)
    {
        using var holder = await Start($"exec akka-kv lock orphan{signal} -- sh job");

        holder.Send(signal);
        await holder.WaitForExit(Shell.Limit);

        Assert.Equal(128 + signal, holder.ExitCode);
    }

    [Fact, Needs(Need.Linux)]
    public async Task A_daemon_that_has_kept_nothing_is_ended_after_an_interrupt_of_the_group()
    {
        using var holder = await Start("exec setsid akka-kv lock daemon -- sh job setsid bash closing");

        Signal.Send(-holder.Id, Signal.Interrupt);
        await holder.WaitForExit(Shell.Limit);

        Assert.Equal(130, holder.ExitCode);
    }

    [Fact, Needs(Need.Linux)]
    public async Task The_guard_outlives_a_kill_of_the_group_and_ends_a_worker_outside_it()
    {
        using var holder = await Start("exec setsid akka-kv lock group -- sh job setsid");

        Signal.Send(-holder.Id, Signal.Kill);
        await holder.WaitForExit(Shell.Limit);

        Assert.Contains("was killed, so its command has been ended", holder.Output);
    }

    [Fact]
    public async Task A_child_that_the_holder_had_before_is_spared_and_the_doubt_is_reported()
    {
        using var holder = await Start(
            "mkfifo log; (cat log; echo spared) & exec akka-kv lock elder -- sh job > log");

        holder.Send(Signal.Terminate);
        await holder.WaitForExit(Shell.Limit);

        Assert.Contains("spared", holder.Output);
        Assert.Contains("may not have been found", holder.Output);
    }

    [Fact]
    public async Task A_signal_that_is_heard_only_after_the_script_has_exited_still_ends_its_worker()
    {
        using var holder = await Start(
            """
            exec akka-kv lock trapped -- sh -c '
              (echo started; while kill -0 $$ 2> /dev/null; do :; done; kill $PPID; exec sleep 600) & exit 3'
            """);

        await holder.WaitForExit(Shell.Limit);

        Assert.Equal(3, holder.ExitCode);
        Assert.DoesNotContain("without the lock", holder.Output);
    }

    [Fact]
    public async Task An_orphan_that_ends_leaves_no_zombie() => Assert.Equal("42", await _shell.Run(
        """
        akka-kv lock zombie --ttl 10m -- sh -c '
          id=$(sleep 600 > /dev/null & echo $!); kill $id
          while kill -0 $id 2> /dev/null; do sleep 0.1; done; exit 42'
        echo $?
        """));

    [Fact]
    public async Task What_a_command_leaves_at_a_normal_end_is_named_and_runs_on() => Assert.Matches(
        @"^(\d+)\n.* has left process \1 running without the lock 'left'.*\n0\nalive$",
        await _shell.Run(
            """
            mkfifo go
            akka-kv lock left --ttl 10m -- sh -c '(read line < go; echo alive) & echo $!'
            echo $?; echo > go
            """));

    private async Task<ChildProcess> Start(string script)
    {
        var holder = _shell.Start(Jobs + script);
        await Shell.Says(holder, "started");
        return holder;
    }
}
