using System.Text.Json.Serialization;

namespace Akka.Kv.Client.Transport.Messages;

internal sealed record Problem(
    string Type, int? Status = null, string? Detail = null, string? Outcome = null, string? Member = null,
    int? Deleted = null, string[]? Unconfirmed = null, string? Parameter = null, string? Counter = null,
    int? Operation = null, string? Version = null)
{
    private const string Prefix = "urn:akka-kv:problem:";

    [JsonIgnore]
    public string Name => Type.StartsWith(Prefix, StringComparison.Ordinal) ? Type[Prefix.Length..] : Type;

    /// <returns>Null for anything but a node's problem document.</returns>
    public static Problem? Parse(ReadOnlySpan<byte> body)
    {
        try
        {
            var problem = JsonSerializer.Deserialize(body, Wire.Default.Problem);
            return problem?.Type.StartsWith(Prefix, StringComparison.Ordinal) == true ? problem : null;
        }
        catch (JsonException)
        {
            return null;
        }
    }
}
