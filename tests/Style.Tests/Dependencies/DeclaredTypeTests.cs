namespace Style.Tests.Dependencies;

public sealed class DeclaredTypeTests
{
    [Theory]
    [InlineData("Func<int> M() => () => B.Get();")]
    [InlineData("async Task M() { await Task.Yield(); B.Get(); }")]
    [InlineData("Func<Task> M() => async () => { await Task.Yield(); B.Get(); };")]
    [InlineData("IEnumerable<int> M() { yield return B.Get(); }")]
    [InlineData("async IAsyncEnumerable<int> M() { yield return B.Get(); }")]
    [InlineData("int M() => B.Constant;")]
    [InlineData("int M() => 1.Twice();")]
    public void A_use_counts_wherever_it_stands(string member)
    {
        var file = new SourceFile("src/P/A.cs", $$"""
            namespace N;
            class A { {{member}} }
            static class B
            {
                public const int Constant = 1;
                public static int Get() => 1;
                public static int Twice(this int x) => 2 * x;
            }
            """);

        Assert.Contains(new TypeName("P", "N.B"), DeclaredType.AllOf("P", [file], "<Project />").First().Uses);
    }

    [Fact]
    public void A_use_counts_if_only_the_project_imports_its_namespace()
    {
        const string Project = """<Project><ItemGroup><Using Include="M" /></ItemGroup></Project>""";
        var file = new SourceFile("src/P/A.cs", "namespace N { class A : B; } namespace M { class B; }");

        Assert.Contains(new TypeName("P", "M.B"), DeclaredType.AllOf("P", [file], Project).First().Uses);
    }
}
