using System.ComponentModel;
using System.Globalization;
using CliWrap;
using CliWrap.Buffered;

namespace KvBench;

/// <summary>Runs <c>wrk</c> (closed loop) with one of the scripts in <c>bench/lua</c>.</summary>
internal sealed class Wrk(
    string scripts, int threads, int connections, IReadOnlyDictionary<string, string> environment)
{
    private const int Threads = 2;

    /// <param name="root">The repository.</param>
    /// <param name="connections">Open connections.</param>
    /// <param name="environment">Extra environment variables for wrk; each script names those that it reads.</param>
    public static Wrk With(
        string root, int connections, IReadOnlyDictionary<string, string>? environment = null) =>
        new(Path.Combine(root, "bench", "lua"), Threads, connections, environment ?? new Dictionary<string, string>());

    /// <summary>Returns a runner with one thread, for scripts that keep a counter.</summary>
    public Wrk Single() => new(scripts, 1, connections, environment);

    /// <summary>Returns a runner with so many connections. Each thread needs one.</summary>
    public Wrk Over(int count) => new(scripts, Math.Min(threads, count), count, environment);

    public async Task<LoadResult> Run(string script, Uri target, TimeSpan duration, string query = "")
    {
        string[] arguments =
        [
            "-t", Text(threads), "-c", Text(connections), "-d", $"{Text((int)duration.TotalSeconds)}s", "--latency",
            "-s", Path.Combine(scripts, script + ".lua"), target.ToString(),
        ];
        var wrk = Cli.Wrap("wrk").WithArguments(arguments).WithValidation(CommandResultValidation.None)
            .WithEnvironmentVariables(variables => variables.Set("KV_QUERY", query).Set(environment!));
        try
        {
            var result = await wrk.ExecuteBufferedAsync();
            return LoadResult.Parse(result.StandardOutput + result.StandardError);
        }
        catch (Win32Exception missing)
        {
            throw new InvalidOperationException("the benchmark needs wrk (Debian: apt-get install wrk)", missing);
        }
    }

    private static string Text(int number) => number.ToString(CultureInfo.InvariantCulture);
}
