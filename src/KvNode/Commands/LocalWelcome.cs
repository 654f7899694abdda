namespace KvNode.Commands;

/// <summary>The text that tells how to use a local cluster. Its indented lines can be pasted into a shell.</summary>
internal static class LocalWelcome
{
    public static string Of(LocalCluster cluster, DateTimeOffset now)
    {
        var (nodes, access) = cluster;
        var authorities = access is null ? null : Quote(access.Authorities);
        var key = access?.AdminKey ?? "$KV_API_KEY";
        var curl = access is null ? "curl -i" : $"curl -i --cacert {authorities} -H \"Authorization: Bearer {key}\"";
        var pbm = access is null ? Pbm : $"{Pbm} --ca {authorities}";
        return $"""
            {string.Join('\n', nodes.Select(node => node.Url))}
            {(access is null ? "" : $"\n{KeyAdvice(access, now)}\n")}
            Open one of {(access is null ? "them" : "the addresses")} in a browser, or try it here:

              {curl} -X PUT --data hello '{nodes[0].Url}/v0/entity?id=greeting'
              {curl} '{nodes[^1].Url}/v0/entity?id=greeting'

              {pbm} {nodes[0].PbmAddress} cluster show

            Data is in {Path.GetDirectoryName(nodes[0].DataFolder)}. Ctrl+C stops all nodes.
            """;
    }

    /// <summary>Looks in the working directory (a clone), then beside this program; else relies on PATH.</summary>
    private static string Pbm
    {
        get
        {
            var beside = Path.Combine(Path.GetDirectoryName(Environment.ProcessPath)!, "pbm");
            return File.Exists("pbm") ? "./pbm" : File.Exists(beside) ? Quote(beside) : "pbm";
        }
    }

    private static string KeyAdvice(LocalAccess access, DateTimeOffset now)
    {
        if (access.AdminKey is { } key)
            return $"The admin API key is shown only this once:\n\n  export KV_API_KEY={key}";
        var add = $"{string.Join(' ', NodeProcess.Program.Select(Quote))} secure key add admin-{now:yyyyMMdd-HHmmss}";
        return "Set KV_API_KEY to an existing API key, or make a new one, which works within two seconds:\n\n"
            + $"  export KV_API_KEY=$({add} --admin --dir {Quote(access.KeysFolder)})";
    }

    private static string Quote(string word) => $"'{word.Replace("'", @"'\''")}'";
}
