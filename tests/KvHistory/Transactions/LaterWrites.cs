namespace KvHistory.Transactions;

/// <summary>
/// The single-key writes that a scan may show in place of a key's state at its cut. A scan repairs nothing, so these
/// include attempts that are given up, and versions that are stamped anew.
/// </summary>
/// <param name="calls">All of their keys.</param>
internal sealed class LaterWrites(IReadOnlyList<RecordedCall> calls)
{
    private readonly ILookup<string, Write> _writes = calls
        .SelectMany(call => call.Parts.Where(part => part.IsWrite).Select(part => new Write(call, part)))
        .ToLookup(write => write.Part.Key);

    /// <summary>One for each write that explains what the scan shows: the tags that the key may have at the cut.
    /// </summary>
    public IReadOnlyList<(ulong Least, ulong Below)> Explaining(RecordedCall scan, KeyPart shown)
    {
        var later = _writes[shown.Key].Where(write => write.Call.Kind == CallKind.SingleKey
            && write.Call.Start <= scan.End
            && (write.Call.End >= scan.Start || write.Call.Outcome == Outcome.Unknown));
        if (shown.Value is null)
        {
            return [.. later.Where(write => MayEmpty(write.Part, scan))
                .Select(write => (BuiltOn(write, isFinal: false), write.Tag ?? ulong.MaxValue))];
        }

        var origin = WithTag(shown.Key, shown.Tag);
        return [.. later.Where(write => origin is null || ReferenceEquals(write, origin))
            .Where(write => write.Part.Value == shown.Value || write.Part.IsDerived)
            .Select(write => (BuiltOn(write, isFinal: origin is not null), shown.Tag ?? ulong.MaxValue))];
    }

    /// <summary>
    /// The times by which the scan may take the key for expired. Once a transaction behind a snapshot's cut has
    /// replaced the value, the view keeps that value whatever its expiry.
    /// </summary>
    public ClockReadings? ClocksFor(RecordedCall scan, string key)
    {
        var keptBy = _writes[key].Select(write => write.Call)
            .Where(call => call is { Kind: CallKind.Transaction, IsAcknowledged: true } && call.Start > scan.OpenedAt)
            .Min(call => call.Clocks?.Latest);
        return scan.Clocks is { } clocks && keptBy is { } time && time < clocks.Latest
            ? clocks with { Latest = time }
            : scan.Clocks;
    }

    private static bool MayEmpty(KeyPart write, RecordedCall scan) => write.Kind == OperationKind.Delete
        || (write.ExpiresAt is not null && scan.Clocks?.MayRuleOut(write.ExpiresAt) != false);

    /// <summary>The tag of the transaction's write that this one certainly rests on; 0 = none.</summary>
    /// <param name="isFinal">False = it may be another attempt than the acknowledged one.</param>
    private ulong BuiltOn(Write write, bool isFinal)
    {
        if (write.Call.Kind == CallKind.Transaction)
            return write.Tag ?? 0;
        var basis = write.Part.Condition?.Tag ?? (isFinal ? TagBefore(write) : null);
        return basis < (write.Tag ?? ulong.MaxValue) && WithTag(write.Part.Key, basis) is { } before
            ? BuiltOn(before, isFinal: true)
            : 0;
    }

    /// <summary>Null for a plain write, and if one without a known tag may be in between.</summary>
    private ulong? TagBefore(Write write)
    {
        var all = _writes[write.Part.Key];
        var mayHide = all.Any(other => other is { IsPlain: true, Tag: null, Call.Outcome: not Outcome.Refused }
            && other.Call.Start <= write.Call.End);
        return write.IsPlain || mayHide ? null : all.Where(other => other.Tag < write.Tag).Max(other => other.Tag);
    }

    private Write? WithTag(string key, ulong? tag) =>
        tag is null ? null : _writes[key].FirstOrDefault(write => write.Tag == tag);

    private sealed record Write(RecordedCall Call, KeyPart Part)
    {
        public ulong? Tag => Call.IsAcknowledged ? Part.Tag : null;

        public bool IsPlain => Call.Kind == CallKind.SingleKey && !Part.HasCondition && !Part.IsDerived;
    }
}
