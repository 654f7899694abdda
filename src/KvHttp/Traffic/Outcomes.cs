namespace KvHttp.Traffic;

/// <summary>Maps a status code to an outcome.</summary>
internal static class Outcomes
{
    /// <summary>Null for a wrong or unsupported request, which says nothing about the store.</summary>
    public static Outcome? Of(int status) => status switch
    {
        < 400 or 404 or 409 or 412 => Outcome.Ok,
        429 or 503 => Outcome.Refused,
        >= 500 and not 501 => Outcome.Failed,
        _ => null,
    };
}
