using System.Text.Json;
using KvHttp.Store;
using KvHttp.Traffic;
using KvMessages;
using KvMessages.Client;

namespace KvHttp.Batches;

/// <summary>Collects the members of one operation, in any order, and checks that they go together.</summary>
internal struct OperationDraft
{
    private Operation? _operation;
    private Key? _key;
    private byte[]? _value;
    private long _ttl;
    private bool _keepsExpiry;
    private Condition? _ifMatch;
    private Condition? _ifNoneMatch;

    /// <exception cref="BatchException">The member is unknown or malformed.</exception>
    public void Take(string member, ref Utf8JsonReader json, int maxValueSize) => this = member switch
    {
        "op" => this with { _operation = MemberValues.OperationOf(ref json) },
        "key" => this with { _key = MemberValues.KeyOf(ref json) },
        "value" => this with { _value = MemberValues.ValueOf(ref json, maxValueSize) },
        "ttl" => this with { _ttl = MemberValues.TimeToLiveOf(ref json) },
        "keepExpiry" => this with { _keepsExpiry = MemberValues.FlagOf(ref json) },
        "ifMatch" => this with { _ifMatch = MemberValues.MatchOf(ref json) },
        "ifNoneMatch" => this with { _ifNoneMatch = MemberValues.MatchOf(ref json) },
        _ => throw new BatchException(
            "unknown member; expected op, key, value, ttl, keepExpiry, ifMatch or ifNoneMatch"),
    };

    /// <exception cref="BatchException">A member is missing, or does not suit the operation.</exception>
    public readonly BatchOperation Complete(in EntityOptions common, EntityCheck check)
    {
        var operation = _operation ?? throw Fault("op", "the member is missing");
        var key = _key ?? throw Fault("key", "the member is missing");
        if (operation == Operation.Put && _value is null)
            throw Fault("value", "a put needs a value");
        if (operation != Operation.Put && (_value is not null || _ttl != 0))
            throw Fault(_value is null ? "ttl" : "value", "only a put may have this member");
        if (_keepsExpiry && (operation != Operation.Put || WriteCondition() is null))
            throw Fault("keepExpiry", "only a put with a condition may have this member; ifMatch * accepts any value");

        var options = check.WithTimeToLive(
            common with { Operation = operation, Key = key, KeepsExpiry = _keepsExpiry }, _ttl);
        if (operation == Operation.Get)
            return new BatchOperation(options, default, _ifMatch, _ifNoneMatch);
        return check.AddCondition(WriteCondition(), ref options) is { } unfit
            ? throw new BatchException(unfit) { Member = _ifMatch is null ? "ifNoneMatch" : "ifMatch" }
            : new BatchOperation(options, _value);
    }

    private static BatchException Fault(string member, string detail) => new(detail) { Member = member };

    private readonly Condition? WriteCondition() =>
        _ifNoneMatch is null ? _ifMatch
        : _ifMatch is null && _ifNoneMatch == Condition.Present ? Condition.Absent
        : throw Fault("ifNoneMatch", "a write accepts either ifMatch, or ifNoneMatch with *");
}
