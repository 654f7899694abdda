namespace Akka.Kv.Client;

/// <summary>A call failed. The derived type says what became of a write.</summary>
public abstract class KvException : Exception
{
    private protected KvException(string message, Exception? innerException) : base(message, innerException)
    {
    }

    /// <summary>The status of the last answer; null if no node answered.</summary>
    public HttpStatusCode? StatusCode { get; init; }

    /// <summary>The problem's type without its URN prefix, such as <c>value-too-large</c>; null if none came.</summary>
    public string? ProblemType { get; init; }
}

/// <summary>The store refused the request, and would do so again. Nothing was written.</summary>
/// <param name="message">Why it was refused.</param>
/// <param name="innerException">The cause, if any.</param>
public sealed class KvRefusedException(string message, Exception? innerException = null)
    : KvException(message, innerException);

/// <summary>No node served the request before its deadline. Nothing was written, so it is safe to repeat.</summary>
/// <param name="message">What was tried.</param>
/// <param name="innerException">The last failure, if any.</param>
public sealed class KvUnavailableException(string message, Exception? innerException = null)
    : KvException(message, innerException);

/// <summary>
/// A write may have been applied, may still be applied, or may never be. Repeating it could apply it twice, the second
/// time over somebody else's write, so that decision is the caller's.
/// </summary>
/// <param name="message">What happened to the write.</param>
/// <param name="innerException">The cause, if any.</param>
public sealed class KvOutcomeUnknownException(string message, Exception? innerException = null)
    : KvException(message, innerException);
