using System.Diagnostics.CodeAnalysis;
using System.Text.Json.Serialization.Metadata;

namespace Akka.Kv.Client;

/// <summary>Finds a type's JSON contract as <see cref="JsonSerializer"/> does when it is given only options.</summary>
internal static class JsonReflection
{
    public const string Warning =
        "It finds the type's members by reflection. In a trimmed or native program, pass a JsonTypeInfo.";

    [RequiresUnreferencedCode(Warning), RequiresDynamicCode(Warning)]
    public static JsonTypeInfo<T> TypeOf<T>(JsonSerializerOptions? options)
    {
        options ??= JsonSerializerOptions.Default;
        options.MakeReadOnly(populateMissingResolver: true);
        return (JsonTypeInfo<T>)options.GetTypeInfo(typeof(T));
    }
}
