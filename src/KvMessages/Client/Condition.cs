using System.Collections.Immutable;

namespace KvMessages.Client;

/// <summary>What a key's value must be for a write to apply. Deleted and expired values count as absent.</summary>
public sealed class Condition
{
    private Condition(bool isNegated, ImmutableArray<Version>? tags) => (IsNegated, Tags) = (isNegated, tags);

    /// <summary><c>If-None-Match: *</c></summary>
    public static Condition Absent { get; } = new(isNegated: true, tags: null);

    /// <summary><c>If-Match: *</c></summary>
    public static Condition Present { get; } = new(isNegated: false, tags: null);

    /// <summary>True for <c>If-None-Match</c>.</summary>
    internal bool IsNegated { get; }

    /// <summary>Null for <c>*</c>.</summary>
    internal ImmutableArray<Version>? Tags { get; }

    /// <summary><c>If-Match</c> with a list of tags. An empty list never holds.</summary>
    public static Condition Match(params ImmutableArray<Version> tags) => new(isNegated: false, tags);

    /// <summary><c>If-None-Match</c> with a list of tags. It also holds for a key without a value.</summary>
    internal static Condition NoneMatch(params ImmutableArray<Version> tags) => new(isNegated: true, tags);

    /// <param name="tag">The <see cref="Entry.Tag"/> of the key's value; null = it has none.</param>
    public bool Holds(Version? tag) => IsNegated != (tag is { } current && Tags?.Contains(current) != false);

    /// <summary>As a header of HTTP.</summary>
    public override string ToString() => (IsNegated ? "If-None-Match: " : "If-Match: ")
        + (Tags is { } tags ? string.Join(", ", tags.Select(tag => $"\"{tag}\"")) : "*");
}
