using Xunit.Abstractions;
using Xunit.Sdk;

namespace Simulator.Xunit;

/// <summary>Makes a test case of a <see cref="SimulatedFactAttribute"/>.</summary>
public sealed class SimulatedFactDiscoverer(IMessageSink diagnostics) : IXunitTestCaseDiscoverer
{
    public IEnumerable<IXunitTestCase> Discover(
        ITestFrameworkDiscoveryOptions discoveryOptions, ITestMethod testMethod, IAttributeInfo factAttribute) =>
    [
        new SimulatedTestCase(
            diagnostics,
            discoveryOptions.MethodDisplayOrDefault(),
            discoveryOptions.MethodDisplayOptionsOrDefault(),
            testMethod),
    ];
}
