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
    private long? _by;
    private long _ttl;
    private bool _keepsExpiry;
    private TagPattern? _ifMatch;
    private TagPattern? _ifNoneMatch;

    private readonly string ConditionMember => _ifMatch is null ? "ifNoneMatch" : "ifMatch";

    /// <exception cref="BatchException">The member is unknown or malformed.</exception>
    public void Take(string member, ref Utf8JsonReader json, int maxValueSize) => this = member switch
    {
        "op" => this with { _operation = MemberValues.OperationOf(ref json) },
        "key" => this with { _key = MemberValues.KeyOf(ref json) },
        "value" => this with { _value = MemberValues.ValueOf(ref json, maxValueSize) },
        "by" => this with { _by = MemberValues.AmountOf(ref json) },
        "ttl" => this with { _ttl = MemberValues.TimeToLiveOf(ref json) },
        "keepExpiry" => this with { _keepsExpiry = MemberValues.FlagOf(ref json) },
        "ifMatch" => this with { _ifMatch = MemberValues.PatternOf(ref json, comparesWeakly: false) },
        "ifNoneMatch" => this with { _ifNoneMatch = MemberValues.PatternOf(ref json, comparesWeakly: true) },
        _ => throw new BatchException(
            "unknown member; expected op, key, value, by, ttl, keepExpiry, ifMatch or ifNoneMatch"),
    };

    /// <exception cref="BatchException">A member is missing, or does not suit the operation.</exception>
    public readonly BatchOperation Complete(in EntityOptions common, EntityCheck check)
    {
        var operation = _operation ?? throw Fault("op", "the member is missing");
        var key = _key ?? throw Fault("key", "the member is missing");
        CheckMembers(operation);

        var options = check.WithTimeToLive(
            common with { Operation = operation, Key = key, KeepsExpiry = _keepsExpiry, By = _by ?? 0 }, _ttl);
        if (operation == Operation.Get)
            return new BatchOperation(options, default, _ifMatch?.Match(), _ifNoneMatch?.Match());
        var (unfit, member) = operation == Operation.Add
            ? (check.UseDefaultQuorum(ref options), "op")
            : (check.AddCondition(WriteCondition(), ref options), ConditionMember);
        return unfit is null ? new(options, _value) : throw new BatchException(unfit) { Member = member };
    }

    private static BatchException Fault(string member, string detail) => new(detail) { Member = member };

    private readonly void CheckMembers(Operation operation)
    {
        var (isPut, isAdd) = (operation == Operation.Put, operation == Operation.Add);
        var hasCondition = _ifMatch is not null || _ifNoneMatch is not null;
        if (isPut != (_value is not null))
            throw Fault("value", isPut ? "a put needs a value" : "only a put may have this member");
        if (isAdd != (_by is not null))
            throw Fault("by", isAdd ? "an add needs an amount" : "only an add may have this member");
        if (_ttl != 0 && !isPut && !isAdd)
            throw Fault("ttl", "only a put or an add may have this member");
        if (_keepsExpiry && !(isPut && hasCondition))
            throw Fault("keepExpiry", "only a put with a condition may have this member; ifMatch * accepts any value");
        if (isAdd && hasCondition)
            throw Fault(ConditionMember, "an add takes no condition");
    }

    private readonly Condition? WriteCondition() => _ifMatch is null || _ifNoneMatch is null
        ? _ifMatch?.Match() ?? _ifNoneMatch?.NoneMatch()
        : throw Fault("ifNoneMatch", "a write accepts either ifMatch or ifNoneMatch");
}
