using CliWrap;

namespace KvCluster.Tests.JavaScript;

internal static class Npm
{
    public static string ClientFolder => Repository.PathOf("clients/js");

    public static Command In(string folder, params string[] arguments) =>
        Cli.Wrap("npm").WithArguments(arguments).WithWorkingDirectory(folder);
}
