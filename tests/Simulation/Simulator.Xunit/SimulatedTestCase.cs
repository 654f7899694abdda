using Xunit.Abstractions;
using Xunit.Sdk;

namespace Simulator.Xunit;

/// <summary>A test case that a <see cref="SimulatedTestRunner"/> runs.</summary>
public sealed class SimulatedTestCase : XunitTestCase
{
    [Obsolete("For xUnit, which makes it from what it has written down.")]
    public SimulatedTestCase()
    {
    }

    public SimulatedTestCase(
        IMessageSink diagnostics, TestMethodDisplay display, TestMethodDisplayOptions options, ITestMethod method)
        : base(diagnostics, display, options, method)
    {
    }

    public override Task<RunSummary> RunAsync(
        IMessageSink diagnosticMessageSink,
        IMessageBus messageBus,
        object[] constructorArguments,
        ExceptionAggregator aggregator,
        CancellationTokenSource cancellationTokenSource) =>
        new SimulatedTestRunner(
            new XunitTest(this, DisplayName),
            messageBus,
            TestMethod.TestClass.Class.ToRuntimeType(),
            TestMethod.Method.ToRuntimeMethod(),
            SkipReason,
            aggregator,
            cancellationTokenSource).RunAsync();
}
