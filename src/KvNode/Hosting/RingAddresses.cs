using System.Text.RegularExpressions;
using KvNode.Ring;
using KvNode.Settings;

namespace KvNode.Hosting;

/// <summary>
/// Reads the node's address and the ring's first members, in canonical form. Invalid addresses are refused before
/// anything is stored, since the first start stores the ring permanently.
/// </summary>
internal static partial class RingAddresses
{
    public const string JoinKey = "kv.ring.join";

    private const string HostKey = "kv.node.host";
    private const string NodesKey = "kv.ring.nodes";
    private const string Form = "write it as 10.0.0.1:4053 or [2001:db8::1]:4053";

    public static string Host(SettingsReader reader)
    {
        var host = reader.Text(HostKey);
        if (NodeAddress.HostIn(host) is { } good)
            return good;
        reader.Fault(
            HostKey,
            host.Length == 0
                ? $"{HostKey} is empty"
                : $"{HostKey} = {host}: must be a name or an address alone, as node1.example.com, 10.0.0.1 or [::1]");
        return host;
    }

    public static IReadOnlyList<string> Members(SettingsReader reader, string key = NodesKey)
    {
        var members = new List<string>();
        foreach (var text in reader.List(key))
        {
            if (NodeAddress.Parse(text) is not { } member)
                reader.Fault(key, $"{key}: '{text}' is not host:port; {WhyNot(text)}");
            else if (members.Contains(member))
                reader.Fault(key, $"{key}: {member} is there twice");
            else
                members.Add(member);
        }

        if (members.Count > HashRing.MaxMembers)
            reader.Fault(key, $"{key} has {members.Count} members, {HashRing.MaxMembers} are the most");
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
        if (settings.RingKeeping.Join is [var only] && only == settings.Address)
            reader.Fault(JoinKey, $"{JoinKey} names only this node: name a member of the ring that it is to join");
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
            return $"the port is missing, as in {host}:4053 for its kv.node.remote-port";
        return Form;
    }

    [GeneratedRegex("""^["'\s]*([a-z][a-z.+-]*://)?([^@/]*@)?|[/"'\s]*$""", RegexOptions.IgnoreCase)]
    private static partial Regex Wrapping();
}
