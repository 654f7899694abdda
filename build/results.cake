using System.Xml.Linq;

// Gathers the results of all test runs, and prints the suite's last lines.
sealed class TestResults
{
    // How tests/KvTesting/Needs words a skip: "Needs A; B".
    private const string Needs = "Needs ";

    private static readonly XNamespace Trx = "http://microsoft.com/schemas/VisualStudio/TeamTest/2010";

    private readonly List<string> _failures = [];
    private readonly List<string> _skipReasons = [];
    private readonly List<(TimeSpan Length, string Name)> _times = [];
    private int _passed;

    public bool IsSuccess => _failures.Count == 0 && _passed + _skipReasons.Count > 0;

    public static bool IsEmpty(string trxFile) =>
        System.IO.File.Exists(trxFile) && !XDocument.Load(trxFile).Descendants(Trx + "UnitTestResult").Any();

    // Returns the counts of this run.
    public string Add(string run, string trxFile, int exit, IEnumerable<string> output, bool inBackground)
    {
        var trx = System.IO.File.Exists(trxFile) ? XDocument.Load(trxFile) : new XDocument();
        var tests = trx.Descendants(Trx + "UnitTestResult").ToLookup(test => (string)test.Attribute("outcome"));
        var failures = tests["Failed"]
            .Select(test => $"FAILED {(string)test.Attribute("testName")}\n{TextOf(test)}\n").ToList();
        // A host that crashed or hung, or nothing to run at all: the results know nothing of that.
        if (failures.Count == 0 && (exit != 0 || tests.Count == 0))
        {
            var lines = output.Take(60).Select(line => line[..Math.Min(line.Length, 200)]);
            failures.Add($"FAILED {run}: dotnet test ended with status {exit}\n{string.Join("\n", lines)}");
        }

        lock (_failures)
        {
            _passed += tests["Passed"].Count();
            _failures.AddRange(failures);
            _skipReasons.AddRange(tests["NotExecuted"].Select(TextOf));
            // A test at the lowest priority spends most of its time waiting for a core.
            if (!inBackground)
                _times.AddRange(tests["Passed"].Concat(tests["Failed"]).Select(TimeOf));
        }

        return Counts(tests["Passed"].Count(), failures.Count, tests["NotExecuted"].Count());
    }

    // Returns the counts in the file.
    public string AddJUnit(string file)
    {
        var tests = XDocument.Load(file).Descendants("testcase").ToList();
        // pytest reports a failed fixture as an error.
        var failed = tests.FindAll(test => (test.Element("failure") ?? test.Element("error")) is not null);
        var skipped = tests.FindAll(test => test.Element("skipped") is not null);
        var passed = tests.Count - failed.Count - skipped.Count;
        lock (_failures)
        {
            _passed += passed;
            _failures.AddRange(failed.Select(test => $"FAILED {(string)test.Attribute("name")}\n{test.Value}\n"));
            _skipReasons.AddRange(skipped.Select(test => (string)test.Attribute("name")));
        }

        return Counts(passed, failed.Count, skipped.Count);
    }

    public void PrintSlowest(int count)
    {
        Console.WriteLine("\n  took  slowest tests, but for those in the background");
        foreach (var (length, name) in _times.OrderByDescending(test => test.Length).Take(count))
            Console.WriteLine($"{Phases.Clock(length)}  {name[..Math.Min(name.Length, 200)]}");
        Console.WriteLine();
    }

    public void Print()
    {
        var byNeed = _skipReasons.ToLookup(reason => reason.StartsWith(Needs));
        PrintTally("Skipped:", byNeed[false]);
        PrintTally("Skipped for lack of:", byNeed[true].SelectMany(reason => reason[Needs.Length..].Split("; ")));
        _failures.ForEach(Console.WriteLine);
        Console.WriteLine(Counts(_passed, _failures.Count, _skipReasons.Count));
    }

    private static void PrintTally(string heading, IEnumerable<string> reasons)
    {
        if (reasons.Any())
            Console.WriteLine(heading);
        foreach (var same in reasons.GroupBy(reason => reason).OrderByDescending(same => same.Count()))
            Console.WriteLine($"{same.Count(),5}  {same.Key}");
    }

    private static string Counts(int passed, int failed, int skipped) =>
        $"{passed} passed, {failed} failed, {skipped} skipped";

    private static (TimeSpan Length, string Name) TimeOf(XElement test) =>
        (TimeSpan.Parse((string)test.Attribute("duration") ?? "0"), (string)test.Attribute("testName"));

    private static string TextOf(XElement test) => string.Join(
        "\n", test.Descendants(Trx + "Message").Concat(test.Descendants(Trx + "StackTrace")).Select(part => part.Value));
}
