namespace KvHttp.Responses;

/// <summary>Each text names its charset: some clients, such as Python's <c>requests</c>, assume Latin-1.</summary>
internal static class ContentTypes
{
    public const string InUtf8 = "; charset=utf-8";
    public const string Json = "application/json" + InUtf8;
    public const string Text = "text/plain" + InUtf8;
}
