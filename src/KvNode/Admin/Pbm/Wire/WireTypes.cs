using System.Text.Json.Serialization;

namespace KvNode.Admin.Pbm.Wire;

/// <summary>
/// The HTTP protocol between <c>pbm</c> and a node. <see cref="CommandPath"/> takes the words of a command and returns
/// <see cref="CommandReply"/> lines; <see cref="CompletionPath"/> takes a partial line and returns its completions.
/// </summary>
[JsonSourceGenerationOptions(PropertyNamingPolicy = JsonKnownNamingPolicy.CamelCase)]
[JsonSerializable(typeof(string[]))]
[JsonSerializable(typeof(CommandReply))]
internal sealed partial class WireTypes : JsonSerializerContext
{
    public const string CommandPath = "/commands";
    public const string CompletionPath = "/completions";

    /// <summary>An HTML form cannot send this type; a script needs a preflight request, which is refused.</summary>
    public const string ContentType = "application/json";

    /// <summary>The content type of a refusal's reason.</summary>
    public const string RefusalType = "text/plain";
}
