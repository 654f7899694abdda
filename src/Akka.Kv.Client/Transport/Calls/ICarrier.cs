using Akka.Kv.Client.Transport.Http;

namespace Akka.Kv.Client.Transport.Calls;

/// <summary>Another way to send a call's first attempt than as a request of its own.</summary>
internal interface ICarrier
{
    /// <summary>Has the parameters and exceptions of <see cref="HttpSender.SendAsync"/>.</summary>
    Task<SendOutcome<T>> SendAsync<T>(
        Node node, Request request, Func<Answer, T> read, AttemptLimit limit, CancellationToken cancellationToken);
}
