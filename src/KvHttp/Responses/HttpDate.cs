using System.Globalization;

namespace KvHttp.Responses;

/// <summary>
/// Formats HTTP dates, in whole seconds. Caches the last result, which most responses within a second share.
/// </summary>
internal sealed class HttpDate
{
    private Written _last = Write(0);

    /// <param name="second">Since the Unix epoch.</param>
    public string Of(long second)
    {
        var last = Volatile.Read(ref _last);
        if (last.Second == second)
            return last.Text;
        last = Write(second);
        Volatile.Write(ref _last, last);
        return last.Text;
    }

    private static Written Write(long second) =>
        new(second, DateTimeOffset.FromUnixTimeSeconds(second).ToString("r", CultureInfo.InvariantCulture));

    private sealed record Written(long Second, string Text);
}
