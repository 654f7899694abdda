namespace Simulator.Hooks;

[Replaces("System.Threading.Tasks.Task")]
public static class TaskHooks
{
    public static Task Delay(TimeSpan delay) => Task.Delay(delay, VirtualRuntime.Time);

    public static Task WaitAsync(Task task, TimeSpan timeout) => task.WaitAsync(timeout, VirtualRuntime.Time);

    public static void Wait(Task task)
    {
        VirtualRuntime.WaitFor(task);
        task.Wait();
    }

    /// <summary>In a simulated world it never takes too long: nothing else goes on meanwhile.</summary>
    public static bool Wait(Task task, TimeSpan timeout)
    {
        VirtualRuntime.WaitFor(task);
        return task.Wait(timeout);
    }

    /// <inheritdoc cref="Wait(Task, TimeSpan)"/>
    public static bool WaitAll(Task[] tasks, TimeSpan timeout)
    {
        foreach (var task in tasks)
            VirtualRuntime.WaitFor(task);
        return Task.WaitAll(tasks, timeout);
    }
}
