using static Style.Tests.Finding;

namespace Style.Tests;

/// <summary>Nodes log events with ids, and docs/reference/events.md describes each.</summary>
public sealed class LogEventTests
{
    [Fact]
    public void Actors_log_only_texts_that_have_an_id() => AssertNone(
        from file in SourceTree.CSharp("src")
        from call in file.Nodes<InvocationExpressionSyntax>()
        where call.Expression is MemberAccessExpressionSyntax member
            && member.Name.Identifier.Text is "Debug" or "Info" or "Warning" or "Error"
            && member.Expression.ToString().Split('.')[^1] is "log" or "_log" or "Log"
        from argument in call.ArgumentList.Arguments.Take(2)
        where argument.DescendantNodes(node => node is not InvocationExpressionSyntax)
            .Any(node => node is LiteralExpressionSyntax or InterpolatedStringExpressionSyntax)
        select file.At(argument, "a text without an id: make it a [LogEvent] constant among the folder's events"));

    // Akka.NET would print a placeholder that has no argument, and drop an argument that has no placeholder.
    [Fact]
    public void An_event_is_logged_with_an_argument_for_each_placeholder()
    {
        var placeholders = (
            from file in SourceTree.CSharp("src")
            from field in file.Nodes<FieldDeclarationSyntax>()
            where field.DescendantNodes().OfType<AttributeSyntax>().Any(mark => mark.Name.ToString() == "LogEvent")
            let template = field.Declaration.Variables[0]
            let texts = template.DescendantNodes().OfType<LiteralExpressionSyntax>()
            select ($"{file.Name}.{template.Identifier}", string.Concat(texts).Count(c => c == '{'))).ToDictionary();
        var calls = (
            from file in SourceTree.CSharp("src")
            from call in file.Nodes<InvocationExpressionSyntax>()
            where call.Expression is MemberAccessExpressionSyntax member
                && member.Name.Identifier.Text is "Debug" or "Info" or "Warning" or "Error"
            let words = call.ArgumentList.Arguments.Select(argument => argument.ToString())
                .SkipWhile(argument => !placeholders.ContainsKey(argument)).ToList()
            where words.Count > 0
            select (File: file, Call: call, Template: words[0], Arguments: words.Count - 1)).ToList();

        Assert.Empty(placeholders.Keys.Except(calls.Select(logged => logged.Template)));
        AssertNone(calls
            .Where(logged => logged.Arguments != placeholders[logged.Template])
            .Select(logged => logged.File.At(logged.Call, $"it takes {placeholders[logged.Template]} arguments")));
    }

    [Theory]
    [InlineData("LogEvent")]
    [InlineData("LoggerMessage")]
    public void Every_event_is_described(string attribute)
    {
        var description = SourceTree.File("docs/reference/events.md").Text;
        var events = (
            from file in SourceTree.CSharp("src")
            from mark in file.Nodes<AttributeSyntax>()
            where mark.Name.ToString() == attribute
            select (File: file, Id: mark.ArgumentList!.Arguments[0].Expression)).ToList();

        Assert.NotEmpty(events);
        AssertNone(events
            .Where(logged => !description.Contains($"\n| {logged.Id} |", StringComparison.Ordinal))
            .Select(logged => logged.File.At(logged.Id, $"event {logged.Id} is not in docs/reference/events.md")));
    }
}
