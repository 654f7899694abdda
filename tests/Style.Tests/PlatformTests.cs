using System.Text.RegularExpressions;
using Microsoft.CodeAnalysis.CSharp;
using static Style.Tests.Finding;

namespace Style.Tests;

/// <summary>What differs between operating systems is in one project, and in one folder of the tests.</summary>
public sealed class PlatformTests
{
    private const string OfProduct = "src/KvPlatform";
    private const string OfTests = "tests/KvTesting/Platform";
    private const string Self = $"tests/Style.Tests/{nameof(PlatformTests)}.cs";

    [Fact]
    public void Only_the_platform_folders_call_native_code_or_read_the_process_file_system() => AssertNone(
        from file in SourceTree.CSharp("src", "tests", "bench")
        where !file.IsUnder(OfProduct) && !file.IsUnder(OfTests) && file.Path != Self
        from token in file.Syntax.DescendantTokens()
        where IsNative(token)
        select file.At(token.GetLocation(), $"{token.Text} belongs in {OfProduct} or {OfTests}"));

    [Fact]
    public void The_node_and_its_commands_do_not_depend_on_the_system() => AssertNone(
        from file in SourceTree.CSharp("src/KvNode", "src/KvCommands")
        from token in file.Syntax.DescendantTokens()
        where DependsOnSystem(token)
        select file.At(token.GetLocation(), $"{token.Text} belongs in {OfProduct}"));

    [Theory]
    [InlineData("""[DllImport("libc")] static extern int getpid();""", true, false)]
    [InlineData("""[InteropServices.LibraryImportAttribute("libc")] static partial int getpid();""", true, false)]
    [InlineData("""File.ReadAllText("/proc/self/stat");""", true, false)]
    [InlineData("""File.ReadAllText($"/proc/{id}/stat");""", true, false)]
    [InlineData("var isMac = OperatingSystem.IsMacOS();", false, true)]
    [InlineData("File.GetUnixFileMode(path);", false, true)]
    [InlineData("new DriveInfo(path);", false, true)]
    [InlineData("PosixSignalRegistration.Create(signal, handler);", false, true)]
    [InlineData("NativeLibrary.Load(path);", false, true)]
    [InlineData("""Log("DllImport, DriveInfo"); // Unlike /proc/self, and UnixFileMode.""", false, false)]
    public void The_rules_see_code_but_not_what_is_said_about_it(string code, bool isNative, bool dependsOnSystem)
    {
        var tokens = new SourceFile("a.cs", code).Syntax.DescendantTokens().ToList();

        Assert.Equal((isNative, dependsOnSystem), (tokens.Any(IsNative), tokens.Any(DependsOnSystem)));
    }

    private static bool IsNative(SyntaxToken token) =>
        IsName(token, "^(Dll|Library)Import(Attribute)?$") || token.Text.Contains("/proc/", StringComparison.Ordinal);

    private static bool DependsOnSystem(SyntaxToken token) =>
        IsName(token, "^(OperatingSystem|DriveInfo|NativeLibrary)$|^PosixSignal|UnixFileMode$");

    private static bool IsName(SyntaxToken token, string pattern) =>
        token.IsKind(SyntaxKind.IdentifierToken) && Regex.IsMatch(token.Text, pattern);
}
