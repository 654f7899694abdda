using KvMessages.Access;
using Microsoft.Extensions.Logging;

namespace KvNode.Access;

/// <summary>Records in the audit log with which API keys a node starts, and each later change. Only by name.</summary>
internal sealed partial class KeyAudit(NodeAccess access, ILogger log, TimeProvider time)
{
    private readonly Lock _lock = new();

    /// <summary>Each name's line of access.conf, in one spelling; null before the start.</summary>
    private Dictionary<string, string>? _known;

    public void Start()
    {
        access.Changed += Compare;
        Compare();
    }

    [LoggerMessage(3104, LogLevel.Information, "{Record}")]
    private static partial void AuditedApiKey(ILogger log, string record);

    private void Compare()
    {
        lock (_lock)
        {
            var current = access.KeyEntries.ToDictionary(entry => entry.Name, AccessFile.Format);
            foreach (var (name, line) in current)
            {
                if (_known is null)
                    Write("load", name);
                else if (!_known.TryGetValue(name, out var before))
                    Write("add", name);
                else if (before != line)
                    Write("change", name);
            }

            foreach (var name in _known?.Keys.Except(current.Keys) ?? [])
                Write("remove", name);
            _known = current;
        }
    }

    private void Write(string operation, string name)
    {
        var record = new AuditRecord(time.GetUtcNow(), "api-key")
            .Add("operation", operation)
            .Add("name", name)
            .Add("outcome", AuditOutcome.Ok)
            .Finish();
        AuditedApiKey(log, record);
    }
}
