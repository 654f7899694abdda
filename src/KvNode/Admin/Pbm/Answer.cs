namespace KvNode.Admin.Pbm;

/// <summary>A command's output, or a part of it.</summary>
/// <param name="Json">The output as JSON; if null, <c>-o json</c> wraps the lines of the text.</param>
internal sealed record Answer(string Text, string? Json = null)
{
    /// <summary>What the role admin gets instead; null = the same.</summary>
    public Answer? ForAdmins { get; init; }
}
