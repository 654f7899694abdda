namespace Akka.Kv.Client.Transport.Calls;

/// <summary>What became of an attempt that an <see cref="ICarrier"/> may take.</summary>
internal closed record SendOutcome<T>
{
    private SendOutcome()
    {
    }

    /// <summary>The attempt has ended, with a value or a failure.</summary>
    public sealed record Ended(Attempt<T> Attempt) : SendOutcome<T>;

    /// <summary>Nothing was applied, and the attempt must be sent as an ordinary request.</summary>
    public sealed record SendAlone : SendOutcome<T>;
}
