using System.Diagnostics;
using System.Reflection;
using Xunit.Abstractions;
using Xunit.Sdk;

namespace Simulator.Xunit;

/// <summary>Runs a test method in a <see cref="TestProcess"/>.</summary>
internal sealed class SimulatedTestRunner(
    ITest test,
    IMessageBus messages,
    Type testClass,
    MethodInfo method,
    string skipReason,
    ExceptionAggregator aggregator,
    CancellationTokenSource cancellation)
    : TestRunner<IXunitTestCase>(test, messages, testClass, [], method, [], skipReason, aggregator, cancellation)
{
    protected override async Task<Tuple<decimal, string>> InvokeTestAsync(ExceptionAggregator aggregator)
    {
        var watch = Stopwatch.StartNew();
        await aggregator.RunAsync(() => TestProcess.RunAsync(TestMethod));
        return Tuple.Create((decimal)watch.Elapsed.TotalSeconds, "");
    }
}
