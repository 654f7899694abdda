using System.Reflection;
using System.Reflection.Metadata;
using System.Reflection.Metadata.Ecma335;
using System.Reflection.PortableExecutable;

namespace KvSimulation.Tests.Harness;

public sealed class RealRequestTests
{
    /// <summary>What the listener adds while it admits a request.</summary>
    private static readonly string[] OfAdmission = ["set_Memory", "set_FirstTimeout"];

    [Fact]
    public void Only_the_routes_make_the_messages_of_clients_and_set_their_options()
    {
        var module = typeof(Cluster).Module;
        using var file = new PEReader(File.OpenRead(module.FullyQualifiedName));
        var metadata = file.GetMetadataReader();

        var used = metadata.MemberReferences
            .Where(member => metadata.GetMemberReference(member).Parent.Kind == HandleKind.TypeReference)
            .Select(member => module.ResolveMember(MetadataTokens.GetToken(member))!)
            .Where(member => IsOfRequest(member.DeclaringType!)).ToList();

        Assert.NotEmpty(used);
        Assert.Empty(used.Where(Shapes).Select(member => $"{member.DeclaringType!.Name}.{member.Name}"));
    }

    private static bool IsOfRequest(Type type) => type.IsAssignableTo(typeof(ClientRequest)) || type.Name
        is "ListingPage" or "ListingRequest" or "TransactionOperation" or "EntityOptions" or "BatchOperation";

    private static bool Shapes(MemberInfo member) => member is ConstructorInfo or MethodInfo { IsStatic: true }
        || (member.Name.StartsWith("set_", StringComparison.Ordinal) && !OfAdmission.Contains(member.Name));
}
