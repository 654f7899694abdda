using Microsoft.Extensions.Logging;

namespace KvNode.Access;

/// <summary>
/// Reloads the secure folder's files, and notices certificates and API keys that expire. It polls, because file
/// notifications miss swapped links and network file systems.
/// </summary>
internal sealed class AccessReloader(NodeAccess access, TimeProvider time, ILogger log) : UntypedActor, IWithTimers
{
    public const string Name = "access";

    /// <summary>How long a watch may outlive its API key. A timer for the expiry would miss a clock step.</summary>
    private static readonly TimeSpan ExpiryInterval = TimeSpan.FromSeconds(1);

    private readonly ExpiryReminder _reminder = new(access.Settings.ExpiryWarning, log);
    private readonly ExpiryReminder _httpsReminder = new(access.Settings.ExpiryWarning, log);

    public ITimerScheduler Timers { get; set; } = null!;

    protected override void PreStart()
    {
        PollAgain();
        Timers.StartPeriodicTimer(nameof(CheckExpiries), new CheckExpiries(), ExpiryInterval);
    }

    protected override void OnReceive(object message)
    {
        if (message is CheckExpiries)
            access.AnnounceExpiries(log);
        else
            Reload();
    }

    private void Reload()
    {
        access.Reload(log);
        _reminder.Check(access.Credentials.Chain.FirstToExpire, time.GetUtcNow());
        if (access.Https.Chain is { } https)
            _httpsReminder.Check(https.FirstToExpire, time.GetUtcNow());
        PollAgain();
    }

    private void PollAgain() => Timers.StartSingleTimer(Name, new Poll(), access.Settings.ReloadInterval);

    private sealed record Poll;

    private sealed record CheckExpiries;
}
