using System.Globalization;

namespace KvContract.Driver;

/// <summary>The answer to a request, or to one operation of a batch.</summary>
internal sealed record Answer(string Outcome, object? Value = null, string? Error = null, long? Id = null)
{
    public static Answer Conflict { get; } = new("conflict");

    public static Answer Ok(object? value = null) => new("ok", value);

    public static Answer Of(KvWriteResult result) => result.IsApplied ? Ok() : Conflict;

    public static Answer Of(KvTransactionResult result) =>
        result.IsApplied ? Ok(result.Results.Select(each => Of(each).Value)) : Conflict;

    public static Answer Of(KvResult result) => result switch
    {
        { Error: { } error } => Of(error),
        { Outcome: KvOutcome.ConditionFailed } => Conflict,
        _ => Ok(result.Counter?.ToString(CultureInfo.InvariantCulture) ?? result.Entry?.AsText()),
    };

    public static Answer Of(Exception error) => error switch
    {
        KvRefusedException => new("refused", Error: error.Message),
        KvUnavailableException => new("unavailable", Error: error.Message),
        KvOutcomeUnknownException => new("unknown", Error: error.Message),
        OperationCanceledException => new("cancelled", Error: error.Message),
        _ => new("crashed", Error: error.ToString()),
    };
}
