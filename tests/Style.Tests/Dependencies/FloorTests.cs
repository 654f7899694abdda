using ArchUnitNET.xUnit;
using static ArchUnitNET.Fluent.ArchRuleDefinition;

namespace Style.Tests.Dependencies;

/// <summary>A folder of the node uses the floors below it, and on its own floor only what its row names.</summary>
public sealed class FloorTests
{
    private const int Basement = -1;

    private static readonly (int Floor, string Folder, string[] Beside)[] Floors =
    [
        (5, Product.Root, ["Commands"]),
        (5, "Commands", ["Hosting"]),
        (5, "Hosting", []),

        (4, "Admin", ["Health", "Telemetry", "Backup"]),
        (4, "Health", ["Telemetry"]),
        (4, "Telemetry", []),
        (4, "Backup", []),

        (3, "History", ["Repair", "Requests", "Membership"]),
        (3, "Repair", ["Requests", "Membership", "Clustering"]),
        (3, "Transactions", ["Ballots", "Ranges", "Requests", "Membership"]),
        (3, "Ballots", ["Requests", "Membership"]),
        (3, "Watches", ["Ranges", "Requests"]),
        (3, "Ranges", ["Requests"]),
        (3, "Hints", ["Requests"]),
        (3, "Requests", []),
        (3, "Membership", []),
        (3, "Clustering", []),

        (2, "Peers", ["Remoting"]),
        (2, "Remoting", []),

        (1, "Migration", ["Replica", "Storage"]),
        (1, "Replica", ["Storage"]),
        (1, "Restore", ["Storage"]),
        (1, "Storage", []),

        (0, "Ring", ["Files"]),
        (0, "Clock", ["Files"]),
        (0, "Access", []),
        (0, "Files", []),

        (Basement, "Runtime", ["Lifecycle"]),
        (Basement, "Lifecycle", ["Logging", "Settings"]),
        (Basement, "Logging", ["Settings"]),
        (Basement, "Settings", []),
    ];

    public static TheoryData<string> Folders => [.. Floors.Select(row => row.Folder)];

    [Fact]
    public void Every_folder_has_a_floor() => Assert.Empty(SourceTree.CSharp("src/KvNode")
        .Select(file => Product.FolderOf(file.Path))
        .Except(Floors.Select(row => row.Folder)));

    [Fact]
    public void The_node_s_readme_lists_the_folders_by_floor() => Assert.Equal(
        Floors.Where(row => row.Folder != Product.Root).GroupBy(row => row.Floor, row => $"`{row.Folder}`")
            .Select(floor => FormattableString.Invariant($"- {floor.Key}: {string.Join(", ", floor)}")),
        SourceTree.File("src/KvNode/README.md").Lines.Where(line => line.StartsWith('-')));

    [Theory]
    [MemberData(nameof(Folders))]
    public void A_folder_uses_only_what_its_floor_allows(string folder)
    {
        var (floor, _, beside) = Floors.Single(row => row.Folder == folder);
        var closed = Floors.Where(row => row.Floor >= floor).Select(row => row.Folder).Except([folder, .. beside]);

        Types().That().Are(Product.TypesIn("KvNode", folder))
            .Should().NotDependOnAny(Product.TypesIn("KvNode", [.. closed]))
            .Check(Product.Architecture);
    }

    [Fact]
    public void Only_the_command_line_knows_the_commands_of_clients() =>
        Types().That().Are(Product.TypesOf("KvNode")).And().AreNot(Product.TypesIn("KvNode", "Commands", Product.Root))
            .Should().NotDependOnAny(Product.TypesOf("KvCommands"))
            .Check(Product.Architecture);

    [Fact]
    public void Only_hosting_knows_the_http_front() =>
        Types().That().Are(Product.TypesOf("KvNode")).And().AreNot(Product.TypesIn("KvNode", "Hosting"))
            .Should().NotDependOnAny(Product.TypesOf("KvHttp"))
            .Check(Product.Architecture);
}
