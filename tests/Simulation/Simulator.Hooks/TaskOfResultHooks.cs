namespace Simulator.Hooks;

[Replaces("System.Threading.Tasks.Task`1")]
public static class TaskOfResultHooks
{
    public static T Result<T>(Task<T> task)
    {
        VirtualRuntime.WaitFor(task);
        return task.Result;
    }

    public static Task<T> WaitAsync<T>(Task<T> task, TimeSpan timeout) => task.WaitAsync(timeout, VirtualRuntime.Time);
}
