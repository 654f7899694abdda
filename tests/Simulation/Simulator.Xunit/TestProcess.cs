using System.Collections.Concurrent;
using System.Diagnostics;
using System.Reflection;
using System.Text.Json;
using Xunit;

namespace Simulator.Xunit;

/// <summary>
/// A process that runs tests one after the other. There are as many as tests that run at the same time; they end with
/// this process, which holds their standard input.
/// </summary>
internal sealed class TestProcess
{
    private static readonly ConcurrentBag<TestProcess> Idle = [];

    private readonly Process _process;
    private readonly Task<string> _errors;

    private TestProcess(Assembly tests)
    {
        _process = Process.Start(new ProcessStartInfo("dotnet")
        {
            RedirectStandardInput = true,
            RedirectStandardOutput = true,
            RedirectStandardError = true,
            ArgumentList = { "exec", tests.Location, TestHost.Command },
        })!;
        _errors = _process.StandardError.ReadToEndAsync();
    }

    public static async Task RunAsync(MethodInfo test)
    {
        if (!Idle.TryTake(out var process))
            process = new TestProcess(test.DeclaringType!.Assembly);
        await process.RunTestAsync(test);
        Idle.Add(process);
    }

    private async Task RunTestAsync(MethodInfo test)
    {
        await _process.StandardInput.WriteLineAsync($"{test.DeclaringType!.FullName} {test.Name}");
        await _process.StandardInput.FlushAsync();
        if (await _process.StandardOutput.ReadLineAsync() is not { } answer)
            Assert.Fail($"the process of the test has ended: {await _errors}");
        else if (answer is not ("null" or ['"', ..]))
            Assert.Fail($"the process of the test printed this instead of a result: {answer}");
        else if (JsonSerializer.Deserialize<string?>(answer) is { } failure)
            Assert.Fail(failure);
    }
}
