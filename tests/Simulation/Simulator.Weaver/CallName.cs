namespace Simulator.Weaver;

/// <summary>Names members so that a hook and what it replaces have the same name.</summary>
internal static class CallName
{
    /// <summary>As <c>System.Threading.Tasks.Task.Delay(TimeSpan)</c>; the object is the first parameter.</summary>
    public static string Of(MethodReference member)
    {
        var type = member.DeclaringType.GetElementType();
        var isConstructor = member.Name == ".ctor";
        string[] self = member.HasThis && !isConstructor ? [type.Name] : [];
        return Of(type.FullName, isConstructor ? "New" : ShortName(member), [.. self, .. ParametersOf(member)]);
    }

    /// <summary>What a method of the hooks replaces.</summary>
    public static string OfHook(MethodDefinition hook, string replacedType) =>
        Of(replacedType, hook.Name, ParametersOf(hook));

    /// <summary>A property is named as in C#.</summary>
    public static string ShortName(MethodReference member) =>
        member.Name.StartsWith("get_", StringComparison.Ordinal) ? member.Name[4..] : member.Name;

    private static string Of(string type, string name, IEnumerable<string> parameters) =>
        $"{type}.{name}({string.Join(", ", parameters)})";

    private static IEnumerable<string> ParametersOf(MethodReference member) =>
        member.Parameters.Select(parameter => parameter.ParameterType.Name);
}
