using System.CommandLine;
using System.Runtime.CompilerServices;

namespace KvNode.Admin.Commands;

/// <summary>A command that a node carries out for <c>pbm</c>.</summary>
internal sealed class NodeCommand : Command
{
    private static readonly Option<string> Form = MakeForm();

    /// <param name="run">Streams answers until it completes or is cancelled.</param>
    public NodeCommand(
        string name, string description, Func<ParseResult, CancellationToken, IAsyncEnumerable<Answer>> run)
        : base(name, description)
    {
        Run = run;
        Options.Add(Form);
    }

    public NodeCommand(string name, string description, Func<ParseResult, CancellationToken, Task<Answer>> run)
        : this(name, description, (given, end) => One(run, given, end))
    {
    }

    public Func<ParseResult, CancellationToken, IAsyncEnumerable<Answer>> Run { get; }

    /// <summary>The option that asks for JSON, as it was given; null = text is wanted.</summary>
    public static System.CommandLine.Parsing.OptionResult? JsonIn(ParseResult given) =>
        given.GetValue(Form) == "json" ? given.GetResult(Form) : null;

    public void Add(Operand operand) => operand.AddTo(this);

    private static Option<string> MakeForm()
    {
        var form = new Option<string>("-o") { Description = "the form of the answer [default: text]" };
        return form.AcceptOnlyFromAmong("json", "text");
    }

    private static async IAsyncEnumerable<Answer> One(
        Func<ParseResult, CancellationToken, Task<Answer>> run, ParseResult given,
        [EnumeratorCancellation] CancellationToken end)
    {
        yield return await run(given, end);
    }
}
