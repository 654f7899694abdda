namespace KvHttp.Queries;

/// <summary>What is wrong with a request's parameter, for a person.</summary>
internal sealed record ParameterError(string Parameter, string Detail)
{
    public static ParameterError Twice(string name) => new(
        name,
        $"{name} is given twice"
        + (name is "ack" or "from" or "replicas" ? " (replicas stands for ack and from)" : ""));

    public static ParameterError Unknown(string name, string outcome, string known) => new(
        name,
        $"{outcome}, since the parameter '{name}' is unknown: send only {known}, "
        + "and write an & in a key as %26");

    public static ParameterError Undecodable(string name, PercentDecoder.Outcome outcome) => new(
        name,
        outcome == PercentDecoder.Outcome.BadEscape
            ? $"{name} has a % that is not followed by two hexadecimal digits"
            : $"{name} has non-ASCII characters that are not percent-encoded");
}
