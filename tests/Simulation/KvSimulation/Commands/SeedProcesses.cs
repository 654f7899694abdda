using System.Diagnostics;
using System.Text.Json;

namespace KvSimulation.Commands;

/// <summary>
/// Runs seeds in several processes at the same time: a process has one world. Each has a thread here that waits for it,
/// since the thread pool belongs to the simulation.
/// </summary>
/// <param name="arguments">Of a process that serves.</param>
internal sealed class SeedProcesses(IReadOnlyList<string> arguments, int count) : IDisposable
{
    /// <summary>Then another process takes its place, since libraries may keep old worlds.</summary>
    private const long MaxMemory = 2L << 30;

    private readonly List<Process> _processes = [];

    /// <summary>The reports in the order of the seeds, each as soon as it is there.</summary>
    public IEnumerable<SeedReport> Run(IReadOnlyList<ulong> seeds)
    {
        var reports = Array.ConvertAll([.. seeds], _ => new TaskCompletionSource<SeedReport>());
        var next = -1;
        for (var number = 0; number < count; number++)
            new Thread(Serve) { IsBackground = true }.Start();

        return reports.Select(report => report.Task.GetAwaiter().GetResult());

        void Serve()
        {
            var process = Start();
            for (var i = Interlocked.Increment(ref next); i < reports.Length; i = Interlocked.Increment(ref next))
            {
                process.Refresh();
                if (!process.HasExited && process.WorkingSet64 > MaxMemory)
                {
                    process.StandardInput.Close();
                    process = Start();
                }

                process.StandardInput.WriteLine(seeds[i]);
                process.StandardInput.Flush();
                if (process.StandardOutput.ReadLine() is { } report)
                    reports[i].SetResult(JsonSerializer.Deserialize<SeedReport>(report)!);
                else
                    reports[i].SetException(new InvalidOperationException($"the process of seed {seeds[i]} has ended"));
            }
        }
    }

    /// <summary>Ends those that are still at work.</summary>
    public void Dispose()
    {
        lock (_processes)
        {
            foreach (var process in _processes)
            {
                process.Kill();
                process.Dispose();
            }
        }
    }

    private Process Start()
    {
        var host = Environment.ProcessPath!;
        // Started by an executable of its own, as "dotnet run" does, or by dotnet.
        string[] program = Path.GetFileNameWithoutExtension(host) == "dotnet"
            ? ["exec", typeof(SeedProcesses).Assembly.Location]
            : [];
        var process = Process.Start(new ProcessStartInfo(host, [.. program, .. arguments])
        {
            RedirectStandardInput = true,
            RedirectStandardOutput = true,
        })!;
        lock (_processes)
            _processes.Add(process);
        return process;
    }
}
