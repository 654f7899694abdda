using System.Text.Json;

namespace KvCluster.Tests.Clients;

/// <summary>A call, as history.mjs, history.py and history.go write it.</summary>
internal sealed record RecordedCall(
    int Client, string Kind, string Key, string? Value, string? IfVersion, string Outcome, int? Status,
    string? Version, long Start, long End)
{
    /// <param name="file">Holds an array of calls.</param>
    public static async Task MustBeLinearizable(string file)
    {
        var json = await File.ReadAllTextAsync(file);
        var calls = JsonSerializer.Deserialize<RecordedCall[]>(json, JsonSerializerOptions.Web)!;
        var history = calls.Select(call => call.ToOperation()).ToList();
        Assert.Contains(history, operation => operation is { Condition: not null, IsAcknowledged: true });
        Assert.Empty(HistoryChecker.Objections(history));
    }

    private Operation ToOperation() => new()
    {
        Client = Client,
        Node = 0,
        Kind = Enum.Parse<OperationKind>(Kind),
        Key = Key,
        Value = Value,
        Condition = IfVersion is null ? null : Precondition.Match(Convert.ToUInt64(IfVersion, 16)),
        Ack = 2,
        From = 3,
        Outcome = Enum.Parse<Outcome>(Outcome),
        Status = Status,
        Version = Version is null ? null : Convert.ToUInt64(Version, 16),
        Start = Start,
        End = End,
    };
}
