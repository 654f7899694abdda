using System.Reflection;
using KvTesting.Errors;
using Xunit.Abstractions;
using Xunit.Sdk;

namespace KvTesting.Needs;

/// <summary>
/// Leaves out the tests for other systems, reports those that lack something, and hands only the rest to xUnit, with an
/// <see cref="ErrorBus"/>.
/// </summary>
internal sealed class NeedsRunner(
    ITestAssembly assembly, IEnumerable<IXunitTestCase> tests, IMessageSink diagnostics, IMessageSink results,
    ITestFrameworkExecutionOptions options) : XunitTestAssemblyRunner(assembly, tests, diagnostics, results, options)
{
    private static readonly bool AreToolsRequired = Environment.GetEnvironmentVariable("KV_REQUIRE_TOOLS") == "1";

    protected override async Task<RunSummary> RunTestCollectionAsync(
        IMessageBus messageBus, ITestCollection testCollection, IEnumerable<IXunitTestCase> testCases,
        CancellationTokenSource cancellationTokenSource)
    {
        var summary = new RunSummary();
        var runnable = new List<IXunitTestCase>();
        foreach (var test in testCases.Where(IsForThisSystem))
        {
            if (Shortfall.Of(NeedsOf(test.TestMethod).Select(Requirements.Of), AreToolsRequired) is { } shortfall)
                summary.Aggregate(await Report(test, shortfall, messageBus, cancellationTokenSource));
            else
                runnable.Add(test);
        }

        if (runnable.Count > 0)
        {
            using var bus = new ErrorBus(messageBus);
            summary.Aggregate(
                await base.RunTestCollectionAsync(bus, testCollection, runnable, cancellationTokenSource));
        }

        return summary;
    }

    private static bool IsForThisSystem(IXunitTestCase test) =>
        AttributesOf<OnlyOnAttribute>(test.TestMethod).All(only => only.Allows(OnlyOnAttribute.Current));

    private static IEnumerable<Need> NeedsOf(ITestMethod test) =>
        AttributesOf<NeedsAttribute>(test).SelectMany(attribute => attribute.Needs);

    private static IEnumerable<T> AttributesOf<T>(ITestMethod test)
        where T : Attribute =>
        test.TestClass.Class.ToRuntimeType().GetCustomAttributes<T>()
            .Concat(test.Method.ToRuntimeMethod().GetCustomAttributes<T>());

    /// <summary>Given a reason to skip or an earlier error, xUnit reports a test without creating its class.</summary>
    private static Task<RunSummary> Report(
        IXunitTestCase test, Shortfall shortfall, IMessageBus bus, CancellationTokenSource cancellation)
    {
        var errors = new ExceptionAggregator();
        if (shortfall.IsFailure)
            errors.Add(new XunitException(shortfall.Reason));
        var skipReason = shortfall.IsFailure ? null : shortfall.Reason;
        return new XunitTestCaseRunner(
            test, test.DisplayName, skipReason, [], test.TestMethodArguments, bus, errors, cancellation).RunAsync();
    }
}
