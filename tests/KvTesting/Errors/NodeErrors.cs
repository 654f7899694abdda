using System.Text;
using KvTesting.Errors;
using Microsoft.Extensions.Logging;

namespace KvTesting;

/// <summary>
/// The errors of the nodes that a test collection has started: what they log at that level, which includes the
/// exceptions of their actors and tasks, and their crashes. Each fails the test that is running, unless it expects it.
/// </summary>
public sealed class NodeErrors
{
    private static readonly AsyncLocal<NodeErrors?> OfCollection = new();

    private readonly List<(int Id, StringBuilder Text)> _errors = [];
    private readonly List<Func<int, string, bool>> _expected = [];

    /// <summary>For a node in this process.</summary>
    public static ILoggerFactory Loggers => new LoggerFactory([Provider]);

    /// <summary>The same, beside other providers.</summary>
    public static ILoggerProvider Provider => new ErrorLogger();

    /// <summary>Null outside a test run, as in a benchmark.</summary>
    internal static NodeErrors? Current => OfCollection.Value;

    /// <summary>Allows these events of docs/reference/events.md, before and after this call, in this test.</summary>
    public static void Expect(params int[] eventIds) => Expect((id, _) => eventIds.Contains(id));

    /// <summary>Allows the errors with this text, for those that have no event id.</summary>
    public static void Expect(string text) => Expect((_, error) => error.Contains(text, StringComparison.Ordinal));

    /// <summary>Collects what the calling flow starts from now on.</summary>
    internal static NodeErrors Begin() => OfCollection.Value = new NodeErrors();

    /// <param name="eventId">0 = none.</param>
    internal void Add(int eventId, string text)
    {
        lock (_errors)
            _errors.Add((eventId, new StringBuilder(text)));
    }

    /// <summary>Adds a line, as of a stack trace, to the latest error.</summary>
    internal void Continue(string line)
    {
        lock (_errors)
            _errors.LastOrDefault().Text?.Append('\n').Append(line);
    }

    /// <summary>Ends a test: forgets its errors and expectations.</summary>
    /// <returns>A report of those that it did not expect; null if there are none.</returns>
    internal string? TakeUnexpected()
    {
        lock (_errors)
        {
            var unexpected = _errors.Select(error => (error.Id, Text: error.Text.ToString()))
                .Where(error => !_expected.Exists(allows => allows(error.Id, error.Text))).ToList();
            _errors.Clear();
            _expected.Clear();
            var kinds = unexpected.DistinctBy(error => error.Id == 0 ? error.Text : $"{error.Id}").Take(10);
            return unexpected.Count == 0
                ? null
                : $"Nodes had {unexpected.Count} errors that the test does not expect (NodeErrors.Expect):\n"
                    + string.Join('\n', kinds.Select(error => error.Text));
        }
    }

    private static void Expect(Func<int, string, bool> allows)
    {
        var current = Current ?? throw new InvalidOperationException("Only a running test can expect errors.");
        lock (current._errors)
            current._expected.Add(allows);
    }
}
