using System.CommandLine;
using System.Runtime.CompilerServices;
using KvMessages;
using KvMessages.Access;

namespace KvNode.Admin.Commands;

/// <summary>A command that a node carries out for <c>pbm</c>. It needs the role admin, unless stated.</summary>
internal sealed class NodeCommand : Command
{
    private static readonly Option<string> Form = MakeForm();

    private Role _role = Role.Admin;
    private Operand? _readKey;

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

    /// <summary>For a command that changes nothing, and shows no entries.</summary>
    public NodeCommand ForMonitors()
    {
        _role = Role.Monitor;
        return this;
    }

    /// <param name="key">The only key that the command reports on. The command must refuse an invalid one.</param>
    public NodeCommand ForReadersOf(Operand key)
    {
        (_role, _readKey) = (Role.Read, key);
        return this;
    }

    public Requirement Requires(ParseResult given) => new(
        $"{Parents.First().Name} {Name}", _role, Key.TryFrom(_readKey?.In(given), out var key, out _) ? key : null);

    private static Option<string> MakeForm()
    {
        var form = new Option<string>("-o") { Description = "output format [default: text]" };
        return form.AcceptOnlyFromAmong("json", "text");
    }

    private static async IAsyncEnumerable<Answer> One(
        Func<ParseResult, CancellationToken, Task<Answer>> run, ParseResult given,
        [EnumeratorCancellation] CancellationToken end)
    {
        yield return await run(given, end);
    }
}
