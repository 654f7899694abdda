namespace KvContract.Tests.Rules.Sharing;

/// <summary>Gives each rule for calls that share a request its steps.</summary>
internal static class SharingRows
{
    public static Dictionary<string, Func<Scene, Rule, Task>> Steps { get; } = new()
    {
        ["autoBatch: it is off by default"] = (scene, _) => JoiningRules.Off(scene),
        ["autoBatch: a lone call is an ordinary request"] = (scene, _) => JoiningRules.Lone(scene),
        ["autoBatch: conditions, large puts and locks stay apart"] = JoiningRules.Apart,
        ["autoBatch: a get joins no request that has left"] = (scene, _) => JoiningRules.Fresh(scene),
        ["autoBatch: calls for one key all succeed"] = (scene, _) => JoiningRules.RepeatedKey(scene),
        ["autoBatch: each call gets its own result"] = (scene, _) => ResultRules.OwnResults(scene),
        ["autoBatch: each write has its own error and outcome"] = (scene, _) => ResultRules.OwnErrors(scene),
        ["autoBatch: a forbidden key fails only its own call"] = ForBoth(ResultRules.ForbiddenKey),
        ["autoBatch: an invalid key fails only its own call"] = ForBoth(ResultRules.InvalidKey),
        ["autoBatch: gets of large values all succeed"] = ResultRules.LargeValues,
        ["autoBatch: a broken connection loses only the missing results"] =
            ForBoth((scene, op) => ResultRules.MissingLines(scene, op, endsProperly: false)),
        ["autoBatch: an answer that ends early loses only the missing results"] =
            ForBoth((scene, op) => ResultRules.MissingLines(scene, op, endsProperly: true)),
        ["autoBatch: a node that does not stream gives the same results"] = ForBoth(ResultRules.WholeAnswer),
        ["autoBatch: a slow key holds up no other call"] = ForBoth(WaitingRules.SlowKey),
        ["autoBatch: slow keys that left alone hold up no other call"] = ForBoth(WaitingRules.SlowLoneKeys),
        ["autoBatch: a node that hangs holds up no call to another"] = ForBoth(WaitingRules.HungNode),
        ["autoBatch: a call that is cancelled while it waits is never sent"] = ForBoth(WaitingRules.CancelledEarly),
        ["autoBatch: a call that is cancelled later ends alone"] = ForBoth(WaitingRules.CancelledLate),
        ["autoBatch: a call that times out ends alone"] = ForBoth(DeadlineRules.TimedOut),
        ["autoBatch: a write that has timed out is not applied later"] = (scene, _) => DeadlineRules.Abandoned(scene),
        ["autoBatch: a request expires with the first of its calls"] = DeadlineRules.Earliest,
        ["autoBatch: a clock that is behind the ring's fails no write"] = (scene, _) => DeadlineRules.SlowClock(scene),
        ["autoBatch: a cache still fails fast while the ring hangs"] = CacheRules.HangingRing,
    };

    /// <summary>Reads and writes share apart, so the steps run for each.</summary>
    private static Func<Scene, Rule, Task> ForBoth(Func<Scene, string, Task> steps) => async (scene, _) =>
    {
        await steps(scene, "get");
        await steps(scene, "put");
    };
}
