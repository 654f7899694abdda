using KvPlatform;

namespace KvNode.Commands;

/// <summary>The text that tells how to use a local cluster. Its indented lines can be pasted into a shell.</summary>
internal static class LocalWelcome
{
    private const string KeyVariable = "KV_API_KEY";

    public static string Of(LocalCluster cluster, DateTimeOffset now)
    {
        var (nodes, access) = cluster;
        var shell = ShellWords.Here;
        var key = access?.AdminKey ?? shell.Variable(KeyVariable);
        var curl = access is null
            ? $"{shell.Curl} -i"
            : $"{shell.Curl} -i {shell.CurlTrusting(access.Authorities)} -H \"Authorization: Bearer {key}\"";
        var pbm = access is null ? Pbm(shell) : $"{Pbm(shell)} --ca {shell.Quote(access.Authorities)}";
        var place = shell.IsPowerShell ? "in PowerShell" : "here";
        return $"""
            {string.Join('\n', nodes.Select(node => node.Url))}
            {(access is null ? "" : $"\n{KeyAdvice(access, now, shell)}\n")}
            Open one of {(access is null ? "them" : "the addresses")} in a browser, or try it {place}:

              {curl} -X PUT --data hello '{nodes[0].Url}/v0/entity?id=greeting'
              {curl} '{nodes[^1].Url}/v0/entity?id=greeting'

              {pbm} {nodes[0].PbmAddress} kv status

            Data is in {Path.GetDirectoryName(nodes[0].DataFolder)}. Ctrl+C stops all nodes.
            """;
    }

    /// <summary>Looks in the working directory (a clone), then beside this program; else relies on PATH.</summary>
    private static string Pbm(ShellWords shell)
    {
        var script = shell.ScriptFile("pbm");
        var beside = Path.Combine(Path.GetDirectoryName(Environment.ProcessPath)!, shell.ProgramFile("pbm"));
        return File.Exists(script) ? Path.Combine(".", script) : File.Exists(beside) ? shell.Call([beside]) : "pbm";
    }

    private static string KeyAdvice(LocalAccess access, DateTimeOffset now, ShellWords shell)
    {
        if (access.AdminKey is { } key)
            return $"The admin API key is shown only this once:\n\n  {shell.Set(KeyVariable, key)}";
        var add = $"{shell.Call(NodeProcess.Program)} secure key add admin-{now:yyyyMMdd-HHmmss} "
            + $"--admin --dir {shell.Quote(access.KeysFolder)}";
        return $"Set {KeyVariable} to an existing API key, or make a new one, which works within two seconds:\n\n"
            + $"  {shell.SetToOutput(KeyVariable, add)}";
    }
}
