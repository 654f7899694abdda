using NSubstitute;

namespace Akka.Kv.Client.Tests.Support;

/// <summary>A store in memory behind a substitute that has only transactions, as an application's tests have.</summary>
internal sealed class TransactingFake
{
    private readonly Dictionary<string, KvEntry> _entries = [];
    private ulong _version;

    public TransactingFake()
    {
        Client.TransactAsync(Arg.Any<IEnumerable<KvOperation>>(), Arg.Any<CancellationToken>())
            .Returns(call => TransactAsync([.. call.Arg<IEnumerable<KvOperation>>()!]));
    }

    public IKvClient Client { get; } = Substitute.For<IKvClient>();

    /// <summary>Each as <c>get a, check b 2, put c absent</c>: a condition is a version, or "absent".</summary>
    public List<string> Requests { get; } = [];

    /// <summary>A request has its effect at once, and is answered when this ends.</summary>
    public Task Answers { get; set; } = Task.CompletedTask;

    /// <summary>A write through this takes the next version, from 1 on.</summary>
    public string? this[string key]
    {
        get => _entries.GetValueOrDefault(key)?.AsText();
        set => Apply(value is null ? KvOperation.Delete(key) : KvOperation.Put(key, value));
    }

    private static string Describe(KvOperation operation)
    {
        var verb = operation.IsGet ? "get" : operation.IsPut ? "put" : operation.IsDelete ? "delete" : "check";
        var condition = operation.Condition?.ToString().Replace("version ", "").TrimStart('0');
        return $"{verb} {operation.Key} {condition}".Trim();
    }

    private async Task<KvTransactionResult> TransactAsync(List<KvOperation> operations)
    {
        Requests.Add(string.Join(", ", operations.Select(Describe)));
        var failed = operations.FindIndex(one => one.Condition?.IsMetBy(_entries.GetValueOrDefault(one.Key)) == false);
        KvTransactionResult result = failed >= 0
            ? new() { FailedOperation = failed }
            : new() { Results = operations.ConvertAll(Apply) };
        await Answers;
        return result;
    }

    private KvResult Apply(KvOperation operation)
    {
        if (operation.IsPut)
            _entries[operation.Key] = new(operation.Key, operation.Value.ToArray(), new(++_version));
        if (operation.IsDelete)
            _entries.Remove(operation.Key);
        var entry = operation.IsGet ? _entries.GetValueOrDefault(operation.Key) : null;
        return new(operation.Key, operation.IsGet && entry is null ? KvOutcome.NotFound : KvOutcome.Succeeded)
        {
            Entry = entry,
        };
    }
}
