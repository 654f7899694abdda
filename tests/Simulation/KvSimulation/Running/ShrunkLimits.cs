using Akka.Configuration;
using KvNode.Settings;
using KvSimulation.Plans;

namespace KvSimulation.Running;

/// <summary>Puts the keys under <see cref="DrawnLimits.Prefix"/> into a node's settings.</summary>
internal static class ShrunkLimits
{
    public static NodeSettings Apply(NodeSettings settings, Config config)
    {
        var usual = settings.Limits;
        var storage = settings.Storage;
        var inFlight = config.GetLong(DrawnLimits.Prefix + "in-flight", settings.Memory.InFlight);
        return settings with
        {
            Limits = new NodeLimits
            {
                SmallValue = Read("small-value", usual.SmallValue),
                SearchedValue = Read("searched-value", usual.SearchedValue),
                ShownVersions = Read("shown-versions", usual.ShownVersions),
                PromisedBallots = Read("promised-ballots", usual.PromisedBallots),
                ArrivalWindow = Read("arrival-window", usual.ArrivalWindow),
                GroupBytes = Read("group-bytes", usual.GroupBytes),
                BatchSteps = Read("batch-steps", usual.BatchSteps),
                SweepPage = Read("sweep-page", usual.SweepPage),
                RowFinders = Read("row-finders", usual.RowFinders),
                BusyKeys = Read("busy-keys", usual.BusyKeys),
                ExpiryPage = Read("expiry-page", usual.ExpiryPage),
                ExpiryStep = Read("expiry-step", usual.ExpiryStep),
                StampPage = Read("stamp-page", usual.StampPage),
                ProvisionalKeys = Read("provisional-keys", usual.ProvisionalKeys),
                HintedKeys = Read("hinted-keys", usual.HintedKeys),
                RestampPage = Read("restamp-page", usual.RestampPage),
                NarrowingPage = Read("narrowing-page", usual.NarrowingPage),
                RangePage = Read("range-page", usual.RangePage),
                ResolvedIntents = Read("resolved-intents", usual.ResolvedIntents),
                ChangeScan = Read("change-scan", usual.ChangeScan),
                ChangePage = Read("change-page", usual.ChangePage),
                ChangePageBytes = Read("change-page-bytes", usual.ChangePageBytes),
                BackfillPage = Read("backfill-page", usual.BackfillPage),
                CutInterval = config.GetTimeSpan(DrawnLimits.Prefix + "cut-interval", usual.CutInterval),
                WatchReads = Read("watch-reads", usual.WatchReads),
                SkippedHints = Read("skipped-hints", usual.SkippedHints),
            },
            Memory = settings.Memory with { InFlight = inFlight },
            Storage = storage with
            {
                AdmittedBytes = Math.Min(storage.AdmittedBytes, 2 * inFlight),
                MemtableSize = Read("memtable-size", storage.MemtableSize),
                GroupSize = Read("group-size", storage.GroupSize),
                PageCache = Read("page-cache", storage.PageCache),
            },
        };

        int Read(string name, int otherwise) => config.GetInt(DrawnLimits.Prefix + name, otherwise);
    }
}
