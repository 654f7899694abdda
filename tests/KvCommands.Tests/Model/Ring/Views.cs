using Akka.Kv.Client.Views;
using KvCommands.Tests.Model.Time;

namespace KvCommands.Tests.Model.Ring;

/// <summary>The open views of a ring. All callers have one rank, and all views share a key.</summary>
internal sealed class Views(Scheduler scheduler, Action<string> note)
{
    private readonly List<OpenView> _open = [];
    private int _opened;

    public IReadOnlyList<OpenView> Open
    {
        get
        {
            _open.RemoveAll(view => scheduler.Now - view.RenewedAt > View.Lifetime);
            return _open;
        }
    }

    /// <returns>Null if there is no room.</returns>
    public OpenView? TryOpen(string prefix, ViewKind kind)
    {
        if (Open.Count(view => view.Kind == kind) >= (kind == ViewKind.Cut ? 3 : 4))
            return null;
        _open.Add(new($"{++_opened:x16}", prefix, kind) { RenewedAt = scheduler.Now });
        note($"opens view {_opened} of '{prefix}'");
        return _open[^1];
    }

    public OpenView? Find(string? id) => Open.FirstOrDefault(view => view.Id == id);

    public bool TryRenew(string? id) => (Find(id)?.RenewedAt = scheduler.Now) is not null;

    public void Close(string? id)
    {
        if (_open.RemoveAll(view => view.Id == id) > 0)
            note($"closes view {Convert.ToInt32(id, 16)}");
    }
}

/// <summary>Each kind has places of its own.</summary>
internal enum ViewKind
{
    Ordinary,
    Save,
    Cut,
}

internal sealed record OpenView(string Id, string Prefix, ViewKind Kind)
{
    public DateTimeOffset RenewedAt { get; set; }

    /// <summary>What each key was before the first transaction that has seen the view changed it.</summary>
    public Dictionary<string, Write> Images { get; } = [];

    public bool Covers(string key) => key.StartsWith(Prefix, StringComparison.Ordinal);
}
