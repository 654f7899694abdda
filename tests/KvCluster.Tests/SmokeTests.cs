namespace KvCluster.Tests;

/// <summary>Runs <c>tests/KvSmoke</c>, which also tries the folders that are packed for other systems.</summary>
[Needs(Need.Packages)]
public sealed class SmokeTests : IDisposable
{
    private static readonly string Standalone = Repository.PathOf("artifacts/standalone");

    private readonly TestFolder _folder = new();

    public void Dispose() => _folder.Dispose();

    [Fact]
    public async Task The_standalone_programs_pass_every_step_and_open_what_was_kept()
    {
        // The kept files are opened last, so one run can do both.
        using var smoke = await Run(Standalone, "--keep", _folder.Path, "--open", _folder.Path);

        Assert.True(smoke.ExitCode == 0, smoke.Output);
        Assert.Matches("(?m)^ok .* serve HTTPS and pbm", smoke.Output);
        Assert.Matches("(?m)^ok .* import the other run's export", smoke.Output);
    }

    [Fact]
    public async Task A_folder_without_the_programs_fails_at_the_first_step()
    {
        using var smoke = await Run(_folder.Path);

        Assert.Equal(1, smoke.ExitCode);
        Assert.Matches(@"^FAILED .* start\s+expected: .*akka-kv", smoke.StandardOutput);
    }

    private static async Task<ChildProcess> Run(params string[] arguments)
    {
        var smoke = new ChildProcess([Path.Combine(Repository.OutputOf("tests/KvSmoke"), "KvSmoke.dll"), .. arguments]);
        try
        {
            await smoke.WaitForExit(TimeSpan.FromMinutes(15));
            return smoke;
        }
        catch (TimeoutException)
        {
            smoke.Dispose();
            throw;
        }
    }
}
