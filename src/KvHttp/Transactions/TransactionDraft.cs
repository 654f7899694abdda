using System.Text.Json;
using KvHttp.Batches;

namespace KvHttp.Transactions;

/// <summary>Collects the fields of a transaction's operation, and checks that they go together.</summary>
internal struct TransactionDraft
{
    private const string Conditions = "ifMatch, ifNoneMatch, ifText or ifValue";

    private TransactionVerb? _verb;
    private Key? _key;
    private ValueMember _value;
    private AddMembers _add;
    private long? _ttl;
    private Condition? _condition;
    private ReadOnlyMemory<byte>? _ifValue;
    private string? _conditionMember;

    /// <summary>The field that gave a put's value; null for other operations.</summary>
    public readonly string? ValueName => _value.Name;

    /// <exception cref="BatchException">The field is unknown or malformed, or a second condition.</exception>
    public void Take(string member, ref Utf8JsonReader json, int maxValueSize) => this = member switch
    {
        "op" => this with { _verb = VerbOf(ref json) },
        "key" => this with { _key = MemberValues.KeyOf(ref json) },
        "value" or "text" => this with { _value = _value.With(member, ref json, maxValueSize) },
        "by" or "min" or "max" => this with { _add = _add.With(member, ref json) },
        "ttl" => this with { _ttl = MemberValues.TimeToLiveOf(ref json) },
        "ifMatch" or "ifNoneMatch" or "ifValue" or "ifText" when _conditionMember is not null =>
            throw new BatchException($"an operation takes only one condition: {Conditions}"),
        "ifMatch" => With(member, MemberValues.PatternOf(ref json, comparesWeakly: false).Match()),
        "ifNoneMatch" => With(member, MemberValues.PatternOf(ref json, comparesWeakly: true).NoneMatch()),
        "ifValue" or "ifText" =>
            this with { _conditionMember = member, _ifValue = ExpectedValueOf(member, ref json, maxValueSize) },
        _ => throw new BatchException(
            $"unknown field in a transaction; expected op, key, text, value, by, min, max, ttl, {Conditions}"),
    };

    /// <exception cref="BatchException">A field is missing, or does not suit the operation.</exception>
    public readonly BatchOperation Complete(in EntityOptions common, EntityCheck check)
    {
        var verb = _verb ?? throw Fault("op", "the field is missing");
        var key = _key ?? throw Fault("key", "the field is missing");
        var isPut = verb == TransactionVerb.Put;
        var isCheck = verb == TransactionVerb.Check;
        _value.Check(isPut);
        if (_ttl > 0 && !isPut && verb != TransactionVerb.Add)
            throw Fault("ttl", "only a put or an add may have this field");
        if (isCheck && _conditionMember is null)
            throw Fault("op", $"a check needs a condition: {Conditions}");

        var options = common with { Operation = OperationOf(verb), Key = key, Condition = _condition };
        options = check.WithTimeToLive(_add.ApplyTo(options, _conditionMember), _ttl ?? 0);
        return new(options, _value.Bytes) { IsCheck = isCheck, IfValue = _ifValue };
    }

    private readonly TransactionDraft With(string member, Condition condition) =>
        this with { _conditionMember = member, _condition = condition };

    private static TransactionVerb VerbOf(ref Utf8JsonReader json) => MemberValues.Text(ref json) switch
    {
        "check" => TransactionVerb.Check,
        "get" => TransactionVerb.Get,
        "put" => TransactionVerb.Put,
        "delete" => TransactionVerb.Delete,
        "add" => TransactionVerb.Add,
        _ => throw new BatchException("expected check, get, put, delete or add"),
    };

    /// <summary>The kind of request whose rights it needs, and as which it is counted.</summary>
    private static Operation OperationOf(TransactionVerb verb) => verb switch
    {
        TransactionVerb.Put => Operation.Put,
        TransactionVerb.Delete => Operation.Delete,
        TransactionVerb.Add => Operation.Add,
        _ => Operation.Get,
    };

    /// <summary>Null is refused: a value that a client failed to read must not make a write unconditional.</summary>
    private static ReadOnlyMemory<byte> ExpectedValueOf(string member, ref Utf8JsonReader json, int maxSize) =>
        ValueMember.Read(member, ref json, maxSize)
        ?? throw new BatchException("expected a string; for a key without a value, send ifNoneMatch with *");

    private static BatchException Fault(string member, string detail) => new(detail) { Member = member };
}
