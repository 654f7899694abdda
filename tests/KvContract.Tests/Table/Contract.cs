using System.Text.Json.Serialization;

namespace KvContract.Tests.Table;

/// <summary>clients/contract/contract.json, whose fields docs/use/client-contract.md explains.</summary>
internal sealed record Contract(
    string Why, JsonObject Client, Dictionary<string, string> Before, Dictionary<string, Call> Calls,
    Dictionary<string, Verdict> Verdicts, Dictionary<string, Fault> Faults, Dictionary<string, Rule> Rules)
{
    /// <summary>A misspelled field is an error, since it would weaken a row in silence.</summary>
    public static Contract Current { get; } = JsonSerializer.Deserialize<Contract>(
        File.ReadAllText(Repository.PathOf("clients/contract/contract.json")),
        new JsonSerializerOptions(JsonSerializerDefaults.Web)
        {
            UnmappedMemberHandling = JsonUnmappedMemberHandling.Disallow,
            RespectRequiredConstructorParameters = true,
            Converters = { new JsonStringEnumConverter() },
        })!;
}

internal enum CallKind
{
    Read,
    Write,
    Versioned,
}

/// <param name="Value">That of an answer whose outcome is ok.</param>
/// <param name="After">The keys that the call changes; null for one that it deletes.</param>
internal sealed record Call(
    CallKind Kind, JsonObject Request, JsonNode? Value = null, Dictionary<string, string?>? After = null)
{
    /// <summary>A get, put or delete without a condition.</summary>
    public bool MayShare => (string?)Request["op"] is "get" or "put" or "delete"
        && !Request.ContainsKey("ifVersion") && !Request.ContainsKey("ifExists");
}

internal sealed record Verdict(string Why, Expectation Read, Expectation Write, Expectation Versioned)
{
    public bool IsRefusal => Write.Outcomes is ["refused"];

    public Expectation For(CallKind kind) => kind switch
    {
        CallKind.Read => Read,
        CallKind.Write => Write,
        _ => Versioned,
    };
}

internal sealed record Expectation(string[] Outcomes, int Applied = 0);

/// <param name="Tries">How often the caller may send what has failed so far.</param>
/// <param name="Exempt">The names of the drivers whose clients do not promise it.</param>
/// <param name="IsLong">It waits for half a minute at little cost, and so runs beside all other rows.</param>
/// <param name="HasCompany">Calls on other keys begin just before each of its own.</param>
/// <param name="WritesEach">The most writes that a call of the burst may send, on average.</param>
internal sealed record Rule(
    string Why, JsonObject? Client = null, JsonObject? Lock = null, Burst? Burst = null, int FastMs = 0,
    int DownMs = 0, int FrozenMs = 0, int GapMs = 0, int Tries = 0, string[]? Exempt = null, bool IsLong = false,
    bool HasCompany = false, int WritesEach = 0);

/// <summary>Calls that begin at once, and the link that they meet.</summary>
/// <param name="Bytes">Of each value.</param>
/// <param name="AnswerMs">How late each answer comes.</param>
/// <param name="InFlight">How many calls the proxy must see at once, or sees when the link slows.</param>
internal sealed record Burst(
    int Calls, int Bytes = 0, int BytesPerSecond = 0, int Urls = 1, int AnswerMs = 0, int InFlight = 0)
{
    public string Value => new('v', Bytes);
}
