namespace KvMutants.Table;

/// <summary>
/// Bugs of vetoes. Each is named after the rule it breaks. Where that is an order of two steps, the bug also stalls
/// between them, as a busy node might.
/// </summary>
internal static class VetoMutants
{
    private const string Rules = "src/KvNode/Transactions/Rules/";
    private const string Attempt = Rules + "TransactionAttempt.cs";
    private const string Page = Rules + "ViewPage.cs";
    private const string Veto = Rules + "Veto.cs";
    private const string Views = Rules + "Views.cs";
    private const string Cast = "await _veto.CastIfDueAsync(_intent!.Slot);";
    private const string WriteIntents = "await WriteIntentsAsync();";
    private const string ListImages = "var images = await ListAsync(";
    private const string Amend = "await registers.AmendAsync(key, basis => Entry.Put(key, basis.Version, default));";
    private const string Stall = "PauseAsync(TimeSpan.FromMilliseconds(300))";

    public static IReadOnlyList<Mutant> All { get; } =
    [
        Drawn(
            "veto-is-cast",
            "A transaction fails without the list of views",
            new Edit(Veto, "!_host.HasMajority(key)", "!_host.HasMajority(key) && !key.Equals(HiddenKeys.Views)")),
        Drawn(
            "veto-after-intents",
            "A transaction casts its veto before it writes its intents",
            new Edit(Attempt, Cast, "if (_host.HasMajority(HiddenKeys.Views)) " + Cast),
            new Edit(
                Attempt,
                WriteIntents,
                "if (!_host.HasMajority(HiddenKeys.Views)) { await ReadViewsAsync(); await _veto.CastIfDueAsync(0); "
                + $"await _host.{Stall}; }}" + WriteIntents)),
        Drawn(
            "veto-before-commit",
            "A transaction casts its veto after it has committed",
            new Edit(Attempt, "!await _conclusion!.CommitAsync(draft)", "!made"),
            new Edit(Attempt, Cast, $"var made = await _conclusion!.CommitAsync(draft); await _host.{Stall};" + Cast)),
        Drawn(
            "veto-takes-new-tag",
            "A veto leaves the tag of an earlier one",
            new Edit(Veto, Amend, Amend.Replace("=> Entry", "=> !basis.IsTombstone ? basis : Entry"))),
        Drawn(
            "image-or-veto",
            "A transaction leaves out an image without a veto",
            new Edit(Veto, "_skipped = failure;", "_skipped = key.Equals(HiddenKeys.Views) ? failure : _skipped;")),
        Drawn(
            "vetoes-before-view",
            "A view reads the vetoes after it has opened",
            new Edit(
                Views,
                "return OwnIn(result) is",
                $"await _host.{Stall}; var late = await Veto.DigestAsync(registers); await AmendAsync((list, _) => "
                + "[.. list.Open.Select(one => one == OwnIn(list) ? one with { Vetoes = late } : one)]);"
                + "return OwnIn(result) is")),
        Drawn(
            "veto-ends-view",
            "A page ignores the vetoes",
            new Edit(Page, "await vetoes != view.Vetoes", "await vetoes != view.Vetoes && keys.Acks < 0")),
        Drawn(
            "vetoes-after-images",
            "A page reads the vetoes before the images",
            new Edit(Page, "vetoes = Veto.DigestAsync(registers);", "vetoes = Task.FromResult(early);"),
            new Edit(
                Page,
                ListImages,
                "var early = await Veto.DigestAsync(new Registers(host, host.Now + request.Timeout));"
                + $"await host.{Stall};" + ListImages)),
        new(
            "timeout-vetoes-nothing",
            "Any failed step casts a veto, so that overload ends views",
            new Edit(Veto, " when (!_host.HasMajority(key))", ""))
        {
            Test = "VetoTests.A_step_that_fails_although_its_majority_is_up_ends_no_view",
        },
    ];

    private static Mutant Drawn(string name, string wrong, params Edit[] edits) =>
        new(name, wrong, edits) { Options = "--vetoes true --nodes 5", Limit = 40 };
}
