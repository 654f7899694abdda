namespace Simulator.Tests;

/// <summary>
/// Runs the tests of this assembly that need a process of their own. <c>NAME SEED</c> prints the digest of a scenario,
/// <c>figures</c> how fast simulations are.
/// </summary>
internal static class Program
{
    private static int Main(string[] arguments)
    {
        switch (arguments)
        {
            case [TestHost.Command]:
                TestHost.Serve();
                return 0;
            case ["figures"]:
                HostProcess.Prepare();
                Figures.Print();
                return 0;
            case [var name, var seed]:
                HostProcess.Prepare();
                Console.WriteLine(Scenarios.DigestOf(name, ulong.Parse(seed)));
                return 0;
            default:
                return 2;
        }
    }
}
