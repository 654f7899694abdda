using System.Globalization;

namespace KvHttp.Responses;

/// <summary>The ring's identity as the header <c>Kv-Ring</c> has it, formatted once. Thread-safe.</summary>
/// <param name="identity">Returns 0 while the ring has none.</param>
internal sealed class RingName(Func<ulong> identity)
{
    public const string Header = "Kv-Ring";

    private volatile Formatted _last = new(0);

    public string Current
    {
        get
        {
            var now = identity();
            var last = _last;
            return (last.Identity == now ? last : _last = new Formatted(now)).Text;
        }
    }

    private sealed record Formatted(ulong Identity)
    {
        public string Text { get; } = Identity == 0 ? "none" : Identity.ToString("x16", CultureInfo.InvariantCulture);
    }
}
