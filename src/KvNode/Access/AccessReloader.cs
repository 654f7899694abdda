using Microsoft.Extensions.Logging;

namespace KvNode.Access;

/// <summary>
/// Reloads the secure folder's files, and warns of certificates that expire. It polls, because file notifications miss
/// swapped links and network file systems.
/// </summary>
internal sealed class AccessReloader(NodeAccess access, TimeProvider time, ILogger log) : UntypedActor, IWithTimers
{
    public const string Name = "access";

    private readonly ExpiryReminder _reminder = new(access.Settings.ExpiryWarning, log);
    private readonly ExpiryReminder _httpsReminder = new(access.Settings.ExpiryWarning, log);

    public ITimerScheduler Timers { get; set; } = null!;

    protected override void PreStart() => PollAgain();

    protected override void OnReceive(object message)
    {
        access.Reload(log);
        _reminder.Check(access.Credentials.Chain.FirstToExpire, time.GetUtcNow());
        if (access.Https.Chain is { } https)
            _httpsReminder.Check(https.FirstToExpire, time.GetUtcNow());
        PollAgain();
    }

    private void PollAgain() => Timers.StartSingleTimer(Name, new Poll(), access.Settings.ReloadInterval);

    private sealed record Poll;
}
