using System.Collections.Immutable;

namespace KvMessages.Client;

/// <summary>What a key's value must be for a write to apply. Deleted and expired values count as absent.</summary>
public sealed class Condition
{
    private readonly Func<Version?, bool> _holds;
    private readonly string _header;

    private Condition(string header, Func<Version?, bool> holds) => (_header, _holds) = (header, holds);

    /// <summary><c>If-None-Match: *</c></summary>
    public static Condition Absent { get; } = new("If-None-Match: *", tag => tag is null);

    /// <summary><c>If-Match: *</c></summary>
    public static Condition Present { get; } = new("If-Match: *", tag => tag is not null);

    /// <summary><c>If-Match</c> with a list of tags. An empty list never holds.</summary>
    public static Condition Match(params ImmutableArray<Version> tags) => new(
        "If-Match: " + string.Join(", ", tags.Select(tag => $"\"{tag}\"")),
        tag => tag is { } current && tags.Contains(current));

    /// <summary><c>If-None-Match</c> with a list of tags. It also holds for a key without a value.</summary>
    internal static Condition NoneMatch(params ImmutableArray<Version> tags) => new(
        "If-None-Match: " + string.Join(", ", tags.Select(tag => $"\"{tag}\"")),
        tag => tag is not { } current || !tags.Contains(current));

    /// <param name="tag">The <see cref="Entry.Tag"/> of the key's value; null = it has none.</param>
    public bool Holds(Version? tag) => _holds(tag);

    /// <summary>As a header of HTTP.</summary>
    public override string ToString() => _header;
}
