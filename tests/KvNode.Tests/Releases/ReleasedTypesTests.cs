using System.Reflection;
using System.Runtime.CompilerServices;

namespace KvNode.Tests.Releases;

/// <summary>
/// Changes to the public types of released commits that the build's analyzer lets pass, since no member is lost.
/// <c>KV_RELEASED=write</c> at a release's commit writes its list.
/// </summary>
public sealed class ReleasedTypesTests
{
    /// <summary>Marks the lines of what a user's code has to supply.</summary>
    private const string Needs = " needs ";

    private const string Latest = "b0f8ac7";

    private const BindingFlags Members = BindingFlags.Instance | BindingFlags.Public | BindingFlags.NonPublic;

    private static readonly string[] Assemblies =
    [
        "KvMessages", "KvHttp", "KvNode", "Akka.Kv.Client", "Akka.Kv.Extensions", "Akka.Kv.Coordination",
        "Akka.Kv.Testing",
    ];

    private readonly List<string> _today = [.. Assemblies.Select(Assembly.Load).SelectMany(Describe)];

    public static TheoryData<string> Commits =>
        ["f1ccff8", "7476095", "378cccb", "1a02457", "ffebee5", "9cb0725", Latest];

    [Theory]
    [MemberData(nameof(Commits))]
    public void A_type_keeps_its_kind_its_base_types_and_its_interfaces(string commit) =>
        Assert.Empty(Released(commit).Where(line => !line.Contains(Needs)).Except(_today));

    [Theory]
    [MemberData(nameof(Commits))]
    public void A_type_gets_no_further_abstract_or_required_member(string commit)
    {
        var released = Released(commit);
        var types = released.Select(TypeOf).ToHashSet();

        Assert.Contains(released, line => line.StartsWith("KvNode.Storage.INodeStorage" + Needs));
        Assert.DoesNotContain(_today.Except(released), line => line.Contains(Needs) && types.Contains(TypeOf(line)));
    }

    private static string TypeOf(string line) => line.Split(' ')[0];

    private string[] Released(string commit)
    {
        var file = Path.Combine(Repository.Root, "tests/Released", commit, "types.txt");
        if (commit == Latest && Environment.GetEnvironmentVariable("KV_RELEASED") == "write")
            File.WriteAllLines(file, _today.Distinct().Order(StringComparer.Ordinal));
        return File.ReadAllLines(file);
    }

    private static IEnumerable<string> Describe(Assembly assembly) =>
        assembly.GetExportedTypes().SelectMany(type => FactsOf(type).Select(fact => $"{type}{fact}"));

    private static IEnumerable<string> FactsOf(Type type)
    {
        yield return type.IsInterface ? " is an interface" : type.IsValueType ? " is a value" : " is a class";
        if (type.IsClass && !type.IsSealed)
            yield return " is not sealed";
        for (var parent = type.BaseType; parent is { BaseType: not null }; parent = parent.BaseType)
            yield return $" : {parent}";
        foreach (var face in type.GetInterfaces().Where(face => face.IsVisible && !type.IsEnum))
            yield return $" : {face}";
        Type[] declaring = type.IsInterface ? [type, .. type.GetInterfaces()] : [type];
        foreach (var method in declaring.SelectMany(one => one.GetMethods(Members)).Where(method => method.IsAbstract))
            yield return $"{Needs}{method}";
        foreach (var member in type.GetMembers(Members).Where(one => one.IsDefined(typeof(RequiredMemberAttribute))))
            yield return $"{Needs}{member.Name}";
    }
}
