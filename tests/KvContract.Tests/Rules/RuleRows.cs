using KvContract.Tests.Rules.Sharing;

namespace KvContract.Tests.Rules;

/// <summary>Gives each rule of the table its steps.</summary>
internal static class RuleRows
{
    private const string Exclusion = "lock: it excludes holders in other clients";

    private static readonly Dictionary<string, Func<Scene, Rule, Task>> Steps = new(SharingRows.Steps)
    {
        ["call: URLs of two rings are refused"] = (scene, _) => CallRules.TwoRings(scene),
        ["call: a slow link fails no write"] = BurstRules.SlowLink,
        ["call: a slow link to three URLs fails no write"] = BurstRules.SlowLink,
        ["call: a link that has slowed tenfold since the last burst fails no write"] = BurstRules.SlowedLink,
        ["call: a link that slows tenfold in mid-burst fails no write"] = BurstRules.SlowingLink,
        ["call: a slow link to three URLs fails no small write"] = BurstRules.SlowLink,
        ["call: a batch that is repeated gets through a slow link"] = BurstRules.RepeatedBatch,
        ["call: uploads are repeated after a balancer fails over"] = BurstRules.Failover,
        ["call: a slow link fails no read"] = BurstRules.Reads,
        ["call: uploads stay parallel when answers turn slow"] = BurstRules.SlowAnswers,
        ["call: more uploads are sent at once on a distant link"] = BurstRules.DistantLink,
        ["call: a write after a freeze uses no old connection"] = CallRules.Freeze,
        ["call with followNewRing: it follows a replaced ring while one URL is dead"] =
            (scene, _) => CallRules.ReplacedRing(scene),
        ["call: it stays with a ring that was replaced"] = (scene, _) => CallRules.KeptRing(scene),
        ["call: every request has a User-Agent"] = CallRules.UserAgent,
        ["call: a false condition is a conflict"] = (scene, _) => CallRules.Conflict(scene),
        ["call: a prefix that was partly deleted is deleted whole"] = (scene, _) => CallRules.PartlyDeleted(scene),
        ["update: a client's updates of one key take turns"] = TurnRules.Updates,
        ["lock: only one of a client's waiters contends, and a try does not wait"] = TurnRules.Waiters,
        ["lock: a client's waiters leave another client its turn"] = TurnRules.Rival,
        ["lock: it is renewed beside a node that hangs"] = LockRules.HungNode,
        ["lock: it survives a burst of uploads on a slow link"] = LockRules.FullLink,
        ["lock: a holder that is cut off is told before another begins"] = LockRules.CutOff,
        ["lock: a holder whose key was taken is told, and leaves the key alone"] = LockRules.Taken,
        ["lock: a lost answer does not lock its own writer out"] = LockRules.LostAnswer,
        ["watch: it resumes after a cut"] = (scene, _) => WatchRules.Cut(scene),
        ["watch: it leaves a silent node"] = (scene, _) => WatchRules.SilentNode(scene),
        ["watch: it ends at once when stopped"] = (scene, _) => WatchRules.Stopped(scene),
        ["watch: it passes on expired and at, and hides heartbeats"] = (scene, _) => WatchRules.Details(scene),
        ["cache: a miss is not an error"] = (scene, _) => CacheRules.Miss(scene),
        ["cache: an error is not a miss"] = (scene, _) => CacheRules.Error(scene),
        ["cache: a value that is too large removes the old one"] = (scene, _) => CacheRules.TooLarge(scene),
        ["cache: a value that is too large is refused"] = (scene, _) => CacheRules.TooLargeIsRefused(scene),
        ["cache: it fails fast while the ring refuses connections, and comes back"] = CacheRules.RefusingRing,
        ["cache: it fails fast while the ring hangs, and comes back"] = CacheRules.HangingRing,
        ["cache without failFast: it survives a restart"] = CacheRules.Restart,
        ["cacheDelete: it does not starve on a busy key"] = (scene, _) => CacheDeleteRules.BusyKey(scene),
        ["cacheDelete: it never applies twice"] = (scene, _) => CacheDeleteRules.LostAnswer(scene),
    };

    public static IEnumerable<Row> For(Driver driver, bool isLong) => Contract.Current.Rules
        .Where(rule => rule.Value.IsLong == isLong && rule.Value.Exempt?.Contains(driver.Name) != true)
        .SelectMany(rule => RowsOf(driver, rule.Key, rule.Value));

    private static IEnumerable<Row> RowsOf(Driver driver, string name, Rule rule) => name == Exclusion
        ? driver.Rivals.Select(rival =>
            new Row($"{name}: {rival.Name}", rule.Why, rule.Client, scene => LockRules.Exclusion(scene, rule, rival)))
        : [RowOf(name, rule)];

    private static Row RowOf(string name, Rule rule) =>
        new(name, rule.Why, rule.Client, scene => Steps[name](scene, rule))
        {
            HasCompany = rule.HasCompany,
            IsBurst = rule.Burst is not null,
        };
}
