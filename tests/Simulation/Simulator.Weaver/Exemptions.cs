namespace Simulator.Weaver;

/// <summary>Code of Akka.NET that may touch the real clock or real threads, and why that does no harm.</summary>
internal sealed class Exemptions
{
    /// <summary>By the beginning of the method's name, with its type.</summary>
    private static readonly Dictionary<string, string> Reasons = new()
    {
        ["Helios.Concurrency."] = "threads of dispatchers; the simulator has one of its own",
        ["Akka.Dispatch.ChannelTaskScheduler"] = "threads of dispatchers; the simulator has one of its own",
        ["Akka.Dispatch.MessageQueues.BoundedMessageQueue"] = "nobody has a mailbox with a limit",
        ["Akka.Actor.HashedWheelTimerScheduler"] = "the simulator has a scheduler of its own",
        ["Akka.IO.TlsCertificateSource"] = "connections are simulated below TLS",
        ["Akka.Pattern.CircuitBreaker::WithSyncCircuitBreaker"] = "journals use the other form, which does not block",
        ["Akka.Util.Internal.TaskExtensions::GetCancellation"] = "asked of tasks that are cancelled",
        ["Akka.Util.Result::FromTask"] = "asked of tasks that are done",
        ["Akka.Util.ThreadLocalRandom::"] = "who uses it is given the simulator's",
    };

    private readonly HashSet<string> _used = [];

    public bool Contain(MethodDefinition method)
    {
        var name = $"{method.DeclaringType.FullName}::{method.Name}";
        var exemption = Reasons.Keys.FirstOrDefault(beginning => name.StartsWith(beginning, StringComparison.Ordinal));
        if (exemption is not null)
            _used.Add(exemption);
        return exemption is not null;
    }

    public IEnumerable<string> Unused() => Reasons.Keys.Except(_used)
        .Select(beginning => $"'{beginning}' is exempt, and calls nothing that would have to be: take it out");
}
