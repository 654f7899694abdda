using System.Reflection;
using Xunit.Abstractions;
using Xunit.Sdk;

namespace KvTesting.Needs;

/// <summary>
/// xUnit with <see cref="NeedsAttribute"/>. Its own <c>Skip</c> covers neither a class nor an inherited test, and still
/// builds the fixtures, which may need the same program.
/// </summary>
public sealed class NeedsFramework(IMessageSink diagnostics) : XunitTestFramework(diagnostics)
{
    protected override ITestFrameworkExecutor CreateExecutor(AssemblyName assemblyName)
    {
        Programs.AddDownloadsToPath();
        return new Executor(assemblyName, SourceInformationProvider, DiagnosticMessageSink);
    }

    private sealed class Executor(AssemblyName name, ISourceInformationProvider sources, IMessageSink diagnostics)
        : XunitTestFrameworkExecutor(name, sources, diagnostics)
    {
        protected override async void RunTestCases(
            IEnumerable<IXunitTestCase> testCases, IMessageSink executionMessageSink,
            ITestFrameworkExecutionOptions executionOptions)
        {
            using var runner =
                new NeedsRunner(TestAssembly, testCases, DiagnosticMessageSink, executionMessageSink, executionOptions);
            await runner.RunAsync();
        }
    }
}
