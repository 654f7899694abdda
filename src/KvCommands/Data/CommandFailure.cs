using System.Net;

namespace KvCommands.Data;

/// <summary>Ends a command with a message for the user, and an <see cref="ExitCode"/>.</summary>
internal sealed class CommandFailure(int code, string message, Exception? cause = null) : Exception(message, cause)
{
    public int Code { get; } = code;

    public static CommandFailure Usage(string message) => new(ExitCode.BadUsage, message);

    /// <summary>Makes something of the user's options.</summary>
    /// <exception cref="CommandFailure">They are wrong.</exception>
    public static T FromOptions<T>(Func<T> make)
    {
        try
        {
            return make();
        }
        catch (ArgumentException e)
        {
            throw new CommandFailure(ExitCode.BadUsage, e.Message, e);
        }
    }

    /// <param name="ring">How the user has named the ring that failed; null for the usual way.</param>
    /// <returns>The exit code, and what to add to the failure's message.</returns>
    public static (int Code, string Advice) Judge(
        Exception failure, string adviceIfUnknown = "", RingNaming? ring = null)
    {
        var (url, apiKey) = ring ?? RingNaming.Usual;
        return failure switch
        {
            CommandFailure known => (known.Code, ""),
            KvOutcomeUnknownException => (ExitCode.OutcomeUnknown, adviceIfUnknown),
            KvUnavailableException { StatusCode: null } =>
                (ExitCode.Unreachable, $" Check that the ring runs, and that {url} names it."),
            KvException { StatusCode: HttpStatusCode.Unauthorized } => (ExitCode.AccessDenied, AdviceOn(apiKey)),
            KvException { StatusCode: HttpStatusCode.Forbidden } => (ExitCode.AccessDenied, ""),
            KvUnavailableException => (ExitCode.Unreachable, ""),
            _ => (ExitCode.Failure, ""),
        };
    }

    /// <summary>For a command with two rings, whose user must learn which one has failed.</summary>
    /// <param name="lead">A sentence that says so.</param>
    public static CommandFailure Of(KvException failure, string lead, RingNaming ring)
    {
        var (code, advice) = Judge(failure, ring: ring);
        if (failure.StatusCode == HttpStatusCode.Forbidden)
            advice = $" Check the roles of {ring.ApiKeyVariable}.";
        return new(code, $"{lead} {failure.Message}{advice}", failure);
    }

    private static string AdviceOn(string apiKey) => Environment.GetEnvironmentVariable("KV_LOCK") is null
        ? $" Check {apiKey}."
        : $" Check {apiKey}, which 'akka-kv lock' passes on only with --keep-api-key.";
}
