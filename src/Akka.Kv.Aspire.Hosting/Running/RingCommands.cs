using Aspire.Hosting;

namespace Akka.Kv.Aspire.Hosting;

/// <summary>Start, Stop and Restart, with the names and icons that they have on Aspire's own resources.</summary>
internal static class RingCommands
{
    /// <param name="nodes">What the resource stands for: one node, or all of the ring.</param>
    public static void Add(IResourceBuilder<IResource> resource, IReadOnlyList<NodeResource> nodes, RingRun run)
    {
        AddCommand(KnownResourceCommands.StartCommand, "Start", "Play", node => !run.IsRunning(node), run.StartAsync);
        AddCommand(KnownResourceCommands.StopCommand, "Stop", "Stop", run.IsRunning, run.StopAsync);
        AddCommand(
            KnownResourceCommands.RestartCommand, "Restart", "ArrowCounterclockwise", run.IsRunning, run.RestartAsync);

        void AddCommand(
            string name, string title, string icon, Func<NodeResource, bool> appliesTo,
            Func<IReadOnlyList<NodeResource>, Task> act)
        {
            var isButton = name != KnownResourceCommands.RestartCommand;
            var options = new CommandOptions
            {
                IconName = icon,
                IconVariant = isButton ? IconVariant.Filled : IconVariant.Regular,
                IsHighlighted = isButton,
                UpdateState = context => StateOf(run.HasBegun && nodes.Any(appliesTo), context.ResourceSnapshot),
            };
            resource.WithCommand(name, title, _ => ResultOfAsync(act(nodes)), options);
        }
    }

    private static ResourceCommandState StateOf(bool applies, CustomResourceSnapshot shown)
    {
        if (!applies)
            return ResourceCommandState.Hidden;
        return RingDisplay.IsStopping(shown) ? ResourceCommandState.Disabled : ResourceCommandState.Enabled;
    }

    /// <summary>Aspire reports an exception as the command's failure.</summary>
    private static async Task<ExecuteCommandResult> ResultOfAsync(Task command)
    {
        await command.ConfigureAwait(false);
        return CommandResults.Success();
    }
}
