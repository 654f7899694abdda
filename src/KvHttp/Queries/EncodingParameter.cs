namespace KvHttp.Queries;

/// <summary>The parameter <c>encoding</c>, which every route takes that answers with values in JSON.</summary>
internal static class EncodingParameter
{
    public const string Name = "encoding";

    public static ValueEncoding Read(QueryReader query) =>
        query.Text(Name) is "text" ? ValueEncoding.Text : ValueEncoding.Base64;
}
