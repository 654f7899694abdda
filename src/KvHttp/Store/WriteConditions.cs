namespace KvHttp.Store;

/// <summary>
/// Turns the conditional headers of a PUT or DELETE into a <see cref="Condition"/>. A write whose condition is not
/// evaluated must not be done (RFC 9110, 13.1).
/// </summary>
internal static class WriteConditions
{
    public static bool AreIn(IHeaderDictionary headers) =>
        headers.IfMatch.Count + headers.IfNoneMatch.Count + headers.IfUnmodifiedSince.Count > 0;

    /// <param name="condition">Null = the write has none.</param>
    /// <returns>Null, or why the request is refused.</returns>
    public static ProblemDocument? Parse(IHeaderDictionary headers, out Condition? condition)
    {
        condition = null;
        var (match, noneMatch) = (headers.IfMatch, headers.IfNoneMatch);
        if (match.Count > 0 && noneMatch.Count > 0)
            return Problems.ConditionUnsupported("If-Match together with If-None-Match");
        // If-Match takes the place of If-Unmodified-Since (13.1.4).
        if (match.Count > 0)
            return ParseMatch(EntityTag.Elements(match), out condition);
        if (headers.IfUnmodifiedSince.Count > 0)
            return Problems.ConditionUnsupported("If-Unmodified-Since");
        return noneMatch.Count == 0 ? null : ParseNoneMatch(EntityTag.Elements(noneMatch), out condition);
    }

    /// <summary>
    /// Compares weakly (13.1.2). A tag that no value can have, such as a star in quotes, is refused: it would make the
    /// write unconditional.
    /// </summary>
    private static ProblemDocument? ParseNoneMatch(List<string> elements, out Condition? condition)
    {
        var tags = elements.Select(EntityTag.ParseWeakly).OfType<Version>().ToList();
        condition = elements is ["*"] ? Condition.Absent
            : tags.Count > 0 && tags.Count == elements.Count ? Condition.NoneMatch([.. tags])
            : null;
        return condition is null
            ? Problems.ConditionUnsupported("If-None-Match with anything but * or ETags of this store")
            : null;
    }

    /// <summary>Weak tags and those of other servers never match, so they are left out.</summary>
    private static ProblemDocument? ParseMatch(List<string> elements, out Condition? condition)
    {
        condition = elements is ["*"] ? Condition.Present
            : elements.TrueForAll(EntityTag.IsWellFormed)
                ? Condition.Match([.. elements.Select(EntityTag.Parse).OfType<Version>()])
                : null;
        return condition is null ? Problems.BadCondition : null;
    }
}
