namespace KvMessages.Access;

/// <summary>Repeats the key checks of running watches, ranges and commands whenever the API keys change.</summary>
internal sealed class RevocationChecks(IServerAccess access)
{
    private readonly Lock _lock = new();

    /// <summary>A set, because an event copies all its handlers whenever one comes or goes.</summary>
    private readonly HashSet<Registration> _registrations = [];

    /// <summary>Also runs the check at once, since the keys may have changed since the request was admitted.</summary>
    /// <param name="check">Runs under a lock, and never after the result is disposed.</param>
    public IDisposable Register(Action check)
    {
        var registration = new Registration(this, check);
        lock (_lock)
        {
            if (_registrations.Count == 0)
                access.Changed += CheckAll;
            _registrations.Add(registration);
            check();
        }

        return registration;
    }

    private void CheckAll()
    {
        lock (_lock)
        {
            foreach (var registration in _registrations)
                registration.Check();
        }
    }

    private void Remove(Registration registration)
    {
        lock (_lock)
        {
            if (_registrations.Remove(registration) && _registrations.Count == 0)
                access.Changed -= CheckAll;
        }
    }

    private sealed class Registration(RevocationChecks owner, Action check) : IDisposable
    {
        public void Check() => check();

        public void Dispose() => owner.Remove(this);
    }
}
