using Xunit;
using Xunit.Sdk;

namespace Simulator.Xunit;

/// <summary>
/// A test that runs worlds. It does so in another process: a world needs the thread pool for itself, and so does xUnit.
/// The test's assembly is that program, too: its <c>Main</c> calls <see cref="TestHost.Serve"/>.
/// </summary>
[AttributeUsage(AttributeTargets.Method)]
[XunitTestCaseDiscoverer("Simulator.Xunit.SimulatedFactDiscoverer", "Simulator.Xunit")]
public sealed class SimulatedFactAttribute : FactAttribute;
