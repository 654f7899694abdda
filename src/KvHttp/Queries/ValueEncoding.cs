namespace KvHttp.Queries;

/// <summary>How the JSON of an answer shows values.</summary>
internal enum ValueEncoding
{
    Base64,

    /// <summary>As <c>text</c> where a value is valid UTF-8, and otherwise as Base64.</summary>
    Text,
}
