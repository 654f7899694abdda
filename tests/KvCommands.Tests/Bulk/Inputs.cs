namespace KvCommands.Tests.Bulk;

/// <summary>Reads inputs as import does.</summary>
internal static class Inputs
{
    public const int Limit = 1 << 20;

    public static IEnumerable<Item> Read(Stream stream, List<string>? notes = null, string? encoding = null) =>
        InputFormats.Read(
            new(stream, encoding is null ? null : InputEncoding.Named(encoding), Limit), null, (notes ?? []).Add);

    public static IEnumerable<Item> Read(string text, List<string>? notes = null) =>
        Read(new MemoryStream(Encoding.UTF8.GetBytes(text)), notes);

    /// <summary>Each record as <c>key=value</c>, or as its location and problem.</summary>
    public static string[] Show(this IEnumerable<Item> items) => [.. items.Select(item => item.Problem is null
        ? $"{item.Key}={Encoding.UTF8.GetString(item.Value)}"
        : $"{item.Location}: {item.Problem}")];
}
