using Akka.Event;
using KvMessages.Admin;

namespace KvNode.Health;

/// <summary>Logs each finding about health when it is new, then as a rare reminder, and when it ends.</summary>
internal sealed class HealthLog(ILoggingAdapter log, TimeProvider time, TimeSpan remindInterval)
{
    private (string Finding, long At)? _storage;
    private (string Finding, long At)? _outage;
    private (string Finding, long At)? _symptoms;
    private (string Finding, long At)? _background;
    private bool _isWithdrawn;

    /// <param name="isDiskFull">Commits are then not probed, so the end of a fault is no recovery.</param>
    public void ReportStorage(IReadOnlyList<Fault> faults, bool isDiskFull)
    {
        if (faults.Count == 0)
        {
            if (_storage is not null && !isDiskFull)
                log.Info(HealthEvents.StorageRecovered);
            _storage = null;
            return;
        }

        // By the kinds, since the details may change with each probe.
        if (!IsDue(ref _storage, string.Join(' ', faults.Select(fault => fault.Kind.Code))))
            return;
        var reason = string.Join("; ", faults.Select(fault => fault.Describe("this node")));
        if (faults.All(fault => fault.Kind.LeavesReady))
            log.Warning(HealthEvents.StorageSlow, reason);
        else
            log.Error(HealthEvents.StorageFailing, reason);
    }

    /// <param name="outage">Null while every partition has a majority.</param>
    public void ReportOutage(HealthReason? outage)
    {
        if (outage is null)
        {
            if (_outage is not null)
                log.Info(HealthEvents.MajorityBack);
            _outage = null;
        }
        else if (IsDue(ref _outage, outage.Message))
        {
            log.Warning(HealthEvents.MajorityAbsent, RingVerdict.TextOf(outage));
        }
    }

    public void ReportSymptoms(IReadOnlyList<Sighting> symptoms)
    {
        if (symptoms.Count == 0)
        {
            if (_symptoms is not null)
                log.Info(HealthEvents.SymptomsOver);
            _symptoms = null;
        }
        else if (IsDue(ref _symptoms, string.Join(' ', symptoms.Select(one => $"{one.Node} {one.Code}"))))
        {
            var reasons = symptoms.Select(one =>
                new Fault(FaultKind.All.First(kind => kind.Code == one.Code), one.FullDetail).Describe(one.Node));
            log.Warning(HealthEvents.SymptomsFound, string.Join("; ", reasons));
        }
    }

    public void ReportBackground(IReadOnlyList<Sighting> failures)
    {
        if (failures.Count == 0)
        {
            if (_background is not null)
                log.Info(HealthEvents.BackgroundOver);
            _background = null;
        }
        else if (IsDue(ref _background, string.Join(' ', failures.Select(one => $"{one.Node} {one.Code}"))))
        {
            var reasons = failures.Select(one => $"at {one.Node}, {one.FullDetail}");
            log.Warning(HealthEvents.BackgroundFailing, string.Join("; ", reasons));
        }
    }

    public void ReportWithdrawal(bool isWithdrawn)
    {
        if (isWithdrawn && !_isWithdrawn)
            log.Warning(HealthEvents.Withdrawn);
        else if (!isWithdrawn && _isWithdrawn)
            log.Info(HealthEvents.Returned);
        _isWithdrawn = isWithdrawn;
    }

    private bool IsDue(ref (string Finding, long At)? told, string finding)
    {
        if (told is var (former, at) && former == finding && time.GetElapsedTime(at) < remindInterval)
            return false;
        told = (finding, time.GetTimestamp());
        return true;
    }
}
