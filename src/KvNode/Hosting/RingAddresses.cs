using System.Text.RegularExpressions;

namespace KvNode.Hosting;

/// <summary>
/// Reads the node's address and the ring's first members, in canonical form. Invalid addresses are refused before
/// anything is stored, since the first start stores the ring permanently.
/// </summary>
internal static partial class RingAddresses
{
    public const string JoinKey = "kv.ring.join";

    private const string HostKey = "kv.node.host";
    private const string PublicHostKey = "akka.remote.dot-netty.tcp.public-hostname";
    private const string NodesKey = "kv.ring.nodes";
    private const string Form = "write it as 10.0.0.1:4053 or [2001:db8::1]:4053";

    /// <summary>The key with the announced host: Akka.NET's counts while the node's own has its default.</summary>
    public static string KeyOfHost(SettingsReader reader) =>
        reader.Text(PublicHostKey).Length > 0 && reader.Text(HostKey) == ConfigLayers.Reference.GetString(HostKey)
            ? PublicHostKey
            : HostKey;

    public static string Host(SettingsReader reader)
    {
        var key = KeyOfHost(reader);
        var text = reader.Text(key);
        var akkas = reader.Text(PublicHostKey);
        var host = NodeAddress.HostIn(text);
        var fault = host switch
        {
            _ when text.Length == 0 => $"{key} is empty",
            _ when text == "*" || host is "0.0.0.0" or "[::]" =>
                $"{key} = {text}: other nodes cannot dial this address. Give --host the name or address that reaches "
                + $"this node, and listen on every address with --bind-host '{text}' (kv.node.bind-host, KV_BIND_HOST)",
            null => $"{key} = {text}: must be a bare name or address, such as node1.example.com, 10.0.0.1 or [::1]",
            _ when akkas.Length > 0 && NodeAddress.HostIn(akkas) != host =>
                $"{key} = {text}, but {PublicHostKey} = {akkas}. Both are the name that this node announces; set the "
                + "address to listen on with --bind-host",
            _ => null,
        };
        if (fault is not null)
            reader.Fault(key, fault);
        return host ?? text;
    }

    public static IReadOnlyList<string> Members(SettingsReader reader, string key = NodesKey)
    {
        var members = new List<string>();
        foreach (var text in reader.List(key))
        {
            if (NodeAddress.Parse(text) is not { } member)
                reader.Fault(key, $"{key}: '{text}' is not host:port; {WhyNot(text)}");
            else if (members.Contains(member))
                reader.Fault(key, $"{key}: {member} is listed twice");
            else
                members.Add(member);
        }

        if (members.Count > HashRing.MaxMembers)
            reader.Fault(key, $"{key} has {members.Count} members; the limit is {HashRing.MaxMembers}");
        return members;
    }

    /// <param name="settings">Complete, with each value already validated on its own.</param>
    public static void Check(NodeSettings settings, SettingsReader reader)
    {
        if (settings.Ring.Count > 0 && !settings.Ring.Contains(settings.Address))
        {
            reader.Fault(
                NodesKey,
                $"{NodesKey} does not name this node, {settings.Address} ({HostKey} and kv.node.remote-port)");
        }

        if (settings.RingKeeping.Join.Count > 0 && settings.RemotePort == 0)
            reader.Fault(JoinKey, $"{JoinKey} needs a fixed kv.node.remote-port, which is part of the node's name");
        if (settings.RingKeeping is { Join: [var only], FoundTogether: false } && only == settings.Address)
            reader.Fault(JoinKey, $"{JoinKey} names only this node: name a member of the ring to join");
    }

    private static string WhyNot(string text)
    {
        if (text.Split([',', ';', ' ', '\t', '|'], StringSplitOptions.RemoveEmptyEntries) is { Length: > 1 } parts
            && parts.All(part => NodeAddress.Parse(part) is not null))
            return $"commas separate members: {string.Join(',', parts)}";
        // Strip the URL or actor system syntax around the address.
        var core = Wrapping().Replace(text, "");
        if (core != text && NodeAddress.Parse(core) is { } inner)
            return $"write {inner}";
        if ((core.StartsWith('[') || !core.Contains(':')) && NodeAddress.HostIn(core) is { } host)
            return $"the port is missing. Add that node's kv.node.remote-port, as in {host}:4053";
        return Form;
    }

    [GeneratedRegex("""^["'\s]*([a-z][a-z.+-]*://)?([^@/]*@)?|[/"'\s]*$""", RegexOptions.IgnoreCase)]
    private static partial Regex Wrapping();
}
