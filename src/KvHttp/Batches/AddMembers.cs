using System.Text.Json;

namespace KvHttp.Batches;

/// <summary>The fields <c>by</c>, <c>min</c> and <c>max</c>, which batches and transactions read alike.</summary>
internal readonly record struct AddMembers(long? By, long? Min, long? Max)
{
    /// <exception cref="BatchException">The field is malformed.</exception>
    public AddMembers With(string member, ref Utf8JsonReader json) => member switch
    {
        "by" => this with { By = MemberValues.AmountOf(ref json) },
        "min" => this with { Min = MemberValues.BoundOf(ref json) },
        _ => this with { Max = MemberValues.BoundOf(ref json) },
    };

    /// <param name="condition">The name of the operation's condition, if it has one.</param>
    /// <exception cref="BatchException">The fields do not suit the operation, or each other.</exception>
    public EntityOptions ApplyTo(in EntityOptions options, string? condition)
    {
        var isAdd = options.Operation == Operation.Add;
        var hasBounds = (Min ?? Max) is not null;
        if (isAdd != (By is not null))
            throw Fault("by", isAdd ? "an add needs an amount" : "only an add may have this field");
        if (isAdd && condition is not null)
            throw Fault(condition, "an add takes no condition");
        if (!isAdd && hasBounds)
            throw Fault(Min is null ? "max" : "min", "only an add may have this field");
        if (Min > Max)
            throw Fault("min", $"min is {Min}, but must be at most max, {Max}");
        return options with { By = By ?? 0, Bounds = hasBounds ? new(Min, Max) : null };
    }

    private static BatchException Fault(string member, string detail) => new(detail) { Member = member };
}
