using System.Net;

namespace KvCommands.Data;

/// <summary>Ends a command with a message for the user, and an <see cref="ExitCode"/>.</summary>
internal sealed class CommandFailure(int code, string message, Exception? cause = null) : Exception(message, cause)
{
    public int Code { get; } = code;

    private static string ApiKeyAdvice => Environment.GetEnvironmentVariable("KV_LOCK") is null
        ? " Check KV_API_KEY."
        : " Check KV_API_KEY, which 'akka-kv lock' passes on only with --keep-api-key.";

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

    /// <returns>The exit code, and what to add to the failure's message.</returns>
    public static (int Code, string Advice) Judge(Exception failure, string adviceIfUnknown = "") => failure switch
    {
        CommandFailure known => (known.Code, ""),
        KvOutcomeUnknownException => (ExitCode.OutcomeUnknown, adviceIfUnknown),
        KvUnavailableException { StatusCode: null } =>
            (ExitCode.Unreachable, " Check that the ring runs, and that --url or KV_URL names it."),
        KvException { StatusCode: HttpStatusCode.Unauthorized } => (ExitCode.AccessDenied, ApiKeyAdvice),
        KvException { StatusCode: HttpStatusCode.Forbidden } => (ExitCode.AccessDenied, ""),
        KvUnavailableException => (ExitCode.Unreachable, ""),
        _ => (ExitCode.Failure, ""),
    };
}
