namespace Akka.Kv.Client.Leases;

/// <summary>
/// Says when a contender must look whether another is next in line. Only one that comes back at once can shut others
/// out, so a first acquisition never looks, and a loop that nobody waits for looks once a second.
/// </summary>
/// <remarks>Its memory is the process's, since a loop may take a new client for each turn.</remarks>
internal sealed class Lookout(Ring ring, string key)
{
    private static readonly TimeSpan Interval = TimeSpan.FromSeconds(1);
    private static readonly Clock Time = new(TimeProvider.System);

    /// <summary>When each lease's next look is due. Whoever stays away longer leaves waiters time enough.</summary>
    private static readonly Recent<(Uri, string), TimeSpan> DueAt = new(TimeSpan.FromSeconds(2));
    private static readonly Lock Gate = new();

    private readonly (Uri, string) _lease = (ring.Pool.Nodes[0].Url, key);

    public bool IsDue()
    {
        lock (Gate)
        {
            var now = Time.Now;
            return DueAt.Use(_lease, now + Interval, now) <= now;
        }
    }

    /// <summary>After holding or waiting, however long that took, the next acquisition is not a first one.</summary>
    public void MayComeBack()
    {
        lock (Gate)
            DueAt.Use(_lease, TimeSpan.Zero, Time.Now);
    }

    public void SawNobody()
    {
        lock (Gate)
        {
            DueAt.Forget(_lease);
            DueAt.Use(_lease, Time.Now + Interval, Time.Now);
        }
    }
}
