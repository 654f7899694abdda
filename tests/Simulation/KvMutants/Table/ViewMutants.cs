namespace KvMutants.Table;

/// <summary>Bugs of the views that snapshots read. Each is named after the rule it breaks.</summary>
internal static class ViewMutants
{
    private const string Rules = "src/KvNode/Transactions/Rules/";
    private const string Attempt = Rules + "TransactionAttempt.cs";
    private const string Images = Rules + "Images.cs";
    private const string Page = Rules + "ViewPage.cs";
    private const string Sweep = Rules + "ImageSweep.cs";
    private const string Views = Rules + "Views.cs";
    private const string WriteIntents = "await WriteIntentsAsync();";
    private const string ReadViews = "var reading = ReadViewsAsync();";
    private const string AwaitViews = "var views = await reading;";
    private const string Keep = "await new Images(registers, _veto).KeepAsync(views, draft.Replaced, latest);";
    private const string ListKeys = "var keys = await ListAsync(";
    private const string Find = "var images = await rows.NextAsync();";

    public static IReadOnlyList<Mutant> All { get; } =
    [
        new(
            "views-after-intents",
            "A transaction reads the views before it sets its intents",
            new Edit(Attempt, ReadViews, ""),
            new Edit(Attempt, WriteIntents, ReadViews + "await reading;" + WriteIntents))
        {
            Test = "CutTests.A_transaction_that_has_begun_but_written_no_intent_lies_behind_a_new_view",
        },
        new(
            "views-before-verify",
            "A transaction reads the views after it has verified its keys",
            new Edit(Attempt, ReadViews, "var reading = Task.FromResult(ViewList.Empty);"),
            new Edit(Attempt, Keep, "views = await ReadViewsAsync();" + Keep))
        {
            Test = "CutTests.No_image_predates_a_write_that_was_acknowledged_before_the_view",
        },
        new(
            "image-after-verify",
            "A transaction keeps images before it has verified its keys",
            new Edit(Attempt, Keep, ""),
            new Edit(
                Attempt,
                AwaitViews,
                AwaitViews + "await new Images(registers, _veto).KeepAsync(views, "
                + "[.. KeysWhere((_, one) => one.Writes).Select(key => key.Entry!)], _host.Clock.ExpiryTime);"))
        {
            Test = "CutTests.No_image_predates_a_write_that_was_acknowledged_before_the_view",
        },
        new(
            "image-before-commit",
            "A transaction keeps its images after it has committed",
            new Edit(Attempt, "!await _conclusion!.CommitAsync(draft)", "!made"),
            new Edit(Attempt, Keep, "var made = await _conclusion!.CommitAsync(draft);" + Keep))
        {
            Test = "CutTests.No_new_value_shows_before_its_image_is_there",
        },
        new(
            "images-after-keys",
            "A page scans the images before the keys",
            new Edit(Page, "var images = await ListAsync(ImagesUpTo(keys.Next));", ""),
            new Edit(Page, ListKeys, "var images = await ListAsync(ImagesUpTo(null));" + ListKeys))
        {
            Test = "CutTests.A_page_finds_the_image_of_every_new_value_that_it_has_scanned",
        },
        new(
            "first-image-stays",
            "A later transaction overwrites a key's image",
            new Edit(Images, "Condition.Absent", "Condition.NoneMatch()"))
        {
            Test = "CutTests.A_second_transaction_does_not_bring_in_half_of_the_first",
        },
        new(
            "image-for-each-view",
            "Only the last view gets images",
            new Edit(Images, "in views.Open", "in views.Open.TakeLast(1)"))
        {
            Test = "CutTests.Each_open_view_has_its_own_cut",
        },
        new(
            "image-of-absent",
            "A key that is created gets no image",
            new Edit(Images, "where view.Prefix", "where !entry.IsTombstone && view.Prefix"))
        {
            HasConditions = true,
            HasTransactions = true,
            Options = "--nodes 3 --faults crash,pause --clients 1 --rate 1",
            Limit = 15,
        },
        new(
            "image-of-deleted",
            "A page ignores the image of a key that is deleted by now",
            new Edit(Page, "!saved.IsTombstone", "!saved.IsTombstone && rows.ContainsKey(saved.Key)"))
        {
            Test = "CutTests.A_rename_behind_the_view_neither_adds_the_new_key_nor_removes_the_old_one",
        },
        new(
            "image-outlives-expiry",
            "A page judges the expiry of an image, and so drops a key that was prolonged",
            new Edit(Page, "!saved.IsTombstone", "saved.IsLiveAt(host.Clock.ExpiryTime)"))
        {
            Test = "ViewExpiryTests.A_key_that_a_transaction_prolongs_stays_listed_as_it_was_before",
        },
        new(
            "image-of-expired",
            "A value that had expired before it was replaced is kept as an image",
            new Edit(Images, "entry.IsLiveAt(judgedAt) ? entry : entry.Expire()", "entry"))
        {
            Test = "ViewExpiryTests.A_value_that_had_expired_does_not_come_back_as_an_image",
        },
        new(
            "view-checked-last",
            "A page checks its view before it scans",
            new Edit(Page, "views = registers.ReadViewsAsync();", "views = Task.FromResult(early);"),
            new Edit(
                Page,
                ListKeys,
                "var early = await new Registers(host, host.Now + request.Timeout).ReadViewsAsync();" + ListKeys))
        {
            Test = "CutTests.A_page_whose_view_is_closed_meanwhile_shows_nothing",
        },
        new(
            "room-for-each-rank",
            "The views of lower ranks leave no room for an admin's",
            new Edit(Views, "ViewIds.RankOf(view.Id) == request.Rank", "ViewIds.RankOf(view.Id) <= request.Rank"))
        {
            Test = "ViewRivalTests.Each_rank_has_room_for_four_views_whatever_the_others_hold",
        },
        new(
            "view-id-used-once",
            "An open that is repeated takes the id of a view that was closed meanwhile",
            new Edit(Views, "new View(tried[^1],", "new View(tried[0],"))
        {
            Test = "ViewRivalTests.An_open_whose_view_was_closed_before_it_learned_the_outcome_takes_a_new_id",
        },
        new(
            "sweep-finds-first",
            "A sweep reads the views before it looks for images",
            new Edit(Sweep, "await new Views(registers).ReadAndPruneAsync()", "early"),
            new Edit(
                Sweep,
                Find,
                "var early = await new Views(new Registers(host, host.Now + timeout)).ReadAndPruneAsync();" + Find))
        {
            Test = "CutTests.A_sweep_spares_the_images_of_a_view_that_has_opened_since_it_began",
        },
    ];
}
