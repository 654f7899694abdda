namespace KvNode.Settings;

/// <summary>The section <c>kv.admin</c>.</summary>
/// <param name="ReportTimeout">How long nodes and replicas may take to tell of themselves.</param>
/// <param name="ShareReportFor">A report on the cluster that is not older is given to whoever asks.</param>
/// <param name="FlushTimeout">How long a flush is waited for that somebody has asked for.</param>
public sealed record AdminSettings(TimeSpan ReportTimeout, TimeSpan ShareReportFor, TimeSpan FlushTimeout)
{
    internal static AdminSettings Read(SettingsReader reader) => new(
        reader.Duration("kv.admin.report-timeout", TimeSpan.FromMilliseconds(1)),
        reader.Duration("kv.admin.share-report-for", TimeSpan.Zero),
        reader.Duration("kv.admin.flush-timeout", TimeSpan.FromMilliseconds(1)));
}
