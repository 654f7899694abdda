using Akka.Actor;

namespace KvSimulation.Running;

/// <summary>
/// Holds the nodes to what every request is promised: an answer by its deadline, be it that there is none to give, and
/// an end of its place among those in flight. Clients do not see that: they lose patience.
/// </summary>
/// <param name="sync">Of a slow disk. A coordinator that is saving the clock's ceiling sees its deadline late.</param>
internal sealed class AnswerChecker(SimulationWorld world, TimeSpan sync)
{
    /// <summary>Of virtual time, in which a node that has its processor for itself does all that is due.</summary>
    private static readonly TimeSpan Margin = TimeSpan.FromMilliseconds(100);

    /// <summary>The longest timeout of a request.</summary>
    private static readonly TimeSpan Quiet = TimeSpan.FromSeconds(10) + Margin;

    /// <summary>The longest that a failed part which serves requests waits for its restart.</summary>
    private static readonly TimeSpan RestartPause = TimeSpan.FromMilliseconds(100) + Margin;

    private readonly List<string> _objections = [];
    private readonly Dictionary<(Machine, string Part), TimeSpan> _failedAt = [];

    /// <summary>One for each request that was not answered in time; none when all is well.</summary>
    public IReadOnlyList<string> Objections => _objections;

    public void Object(string objection) => _objections.Add(objection);

    public void NoteFailure(Machine machine, string part) => _failedAt[(machine, part)] = world.Now;

    /// <summary>
    /// Requests end with the front, and watches with their hub. The real listener then answers them on a timer.
    /// </summary>
    public bool HasFailedSince(Machine machine, string part, TimeSpan time) =>
        _failedAt.TryGetValue((machine, part), out var failedAt) && time < failedAt + RestartPause;

    /// <summary>Whether any of its actors has been made to throw since then.</summary>
    public bool HasFailedSince(Machine machine, TimeSpan time) =>
        _failedAt.Any(failure => failure.Key.Item1 == machine && failure.Value >= time);

    /// <param name="reply">Completes with the answer of the machine's node.</param>
    /// <param name="timeouts">How often the request's timeout may pass.</param>
    public void Observe(Machine machine, ClientRequest request, Task reply, int timeouts = 1)
    {
        var open = new Open(machine, machine.Hardware.Process, request, reply, world.Now, timeouts * request.Timeout);
        CheckAfter(LimitOf(open), open);
    }

    /// <summary>
    /// Lets a healthy cluster that nobody asks anything come to rest. One for each node in which a request is still at
    /// work then.
    /// </summary>
    public IReadOnlyList<string> AtRest(IReadOnlyList<Machine> machines)
    {
        world.RunUntil(() => machines.All(machine => AtWork(machine) == 0), Quiet);
        return
        [
            .. machines.Where(machine => AtWork(machine) > 0).Select(machine =>
                $"n{machine.Number}: requests in flight for ever: {AtWork(machine)}"),
        ];
    }

    /// <summary>The front's children are the ranges.</summary>
    private static int AtWork(Machine machine) =>
        machine.Node is { } node ? node.Coordinators.Count + ((ActorRefWithCell)node.Front).Children.Count() : 0;

    /// <summary>Clocks run up to a twentieth too slowly.</summary>
    private TimeSpan LimitOf(Open open) => open.Timeout * 1.1 + Margin + sync;

    private void CheckAfter(TimeSpan delay, Open open) => world.After(delay, () => Check(open), open.Process);

    /// <summary>A process that is dead answers nobody, one that stops need not; one that was paused has time again.
    /// </summary>
    private void Check(Open open)
    {
        if (open.Reply.IsCompleted || open.Machine.IsEnding)
            return;
        if (HasFailedSince(open.Machine, "front", open.At))
            return;
        var late = open.Process.GoesOnSince + LimitOf(open) - world.Now;
        if (late > TimeSpan.Zero)
            CheckAfter(late, open);
        else
            _objections.Add($"n{open.Machine.Number} has not answered within {open.Timeout.TotalMilliseconds}"
                + $" ms what it was asked at {open.At.TotalMilliseconds:F3} ms: {open.Request}");
    }

    private sealed record Open(
        Machine Machine, SimulatedProcess Process, ClientRequest Request, Task Reply, TimeSpan At, TimeSpan Timeout);
}
