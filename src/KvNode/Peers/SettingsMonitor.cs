using Akka.Event;
using KvMessages.Peer;

namespace KvNode.Peers;

/// <summary>
/// The part of the <see cref="PeerMonitor"/> that compares the settings which should be the same on all nodes, and logs
/// each change once. It refuses nothing, since a rolling change of such a setting has to pass through a difference.
/// </summary>
internal sealed class SettingsMonitor(IReadOnlyDictionary<string, string> own, ILoggingAdapter log)
{
    /// <summary>What each peer has last announced, and how that differed; empty = not at all.</summary>
    private readonly Dictionary<string, (string Text, string Difference)> _heard = [];

    /// <summary>This node's <see cref="PeerAlive.Settings"/>.</summary>
    public string Text { get; } = string.Join('\n', own.Select(setting => $"{setting.Key}={setting.Value}"));

    public void Hear(PeerAlive alive)
    {
        var before = _heard.GetValueOrDefault(alive.Node, (Text, Difference: ""));
        if (alive.Settings is not { } text || text == before.Text)
            return;
        var difference = DifferenceTo(text);
        _heard[alive.Node] = (text, difference);
        if (difference == before.Difference)
            return;
        if (difference.Length > 0)
            log.Warning(PeerEvents.SettingsDiffer, alive.Node, difference);
        else
            log.Info(PeerEvents.SettingsAgree, alive.Node);
    }

    /// <summary>Keys that only one of the two releases announces do not count.</summary>
    private string DifferenceTo(string theirs) => string.Join(
        "; ",
        from line in theirs.Split('\n')
        let setting = line.Split('=', 2)
        where setting is [var key, var value] && own.GetValueOrDefault(key, value) != value
        select $"{setting[0]} is {setting[1]} there and {own[setting[0]]} here");
}
