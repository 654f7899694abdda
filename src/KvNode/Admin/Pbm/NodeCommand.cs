using System.CommandLine;
using System.Runtime.CompilerServices;
using KvMessages.Access;

namespace KvNode.Admin.Pbm;

/// <summary>A command that a node carries out for <c>pbm</c>. It needs the role admin, unless stated.</summary>
internal sealed class NodeCommand : Command
{
    /// <summary>Not static: an option keeps each command that has it, and so would keep a stopped node.</summary>
    private readonly Option<string> _form = MakeForm();

    private Role _role = Role.Admin;
    private Operand? _readKey;
    private Option<bool>? _changes;

    /// <param name="run">Streams answers until it completes or is cancelled.</param>
    public NodeCommand(
        string name, string description, Func<ParseResult, CancellationToken, IAsyncEnumerable<Answer>> run)
        : base(name, description)
    {
        Run = run;
        Options.Add(_form);
    }

    public NodeCommand(string name, string description, Func<ParseResult, CancellationToken, Task<Answer>> run)
        : this(name, description, (given, end) => One(run, given, end))
    {
    }

    public Func<ParseResult, CancellationToken, IAsyncEnumerable<Answer>> Run { get; }

    /// <summary>The option that asks for JSON, as it was given; null = text is wanted.</summary>
    public static System.CommandLine.Parsing.OptionResult? JsonIn(ParseResult given) =>
        given.CommandResult.Command is NodeCommand command && given.GetValue(command._form) == "json"
            ? given.GetResult(command._form)
            : null;

    public void Add(Operand operand) => operand.AddTo(this);

    /// <summary>Makes it bad usage to give an option without the one that it qualifies.</summary>
    public NodeCommand Needing(Option option, Option needed)
    {
        Validators.Add(given =>
        {
            if (given.GetResult(option) is { Implicit: false } && given.GetResult(needed) is not { Implicit: false })
                given.AddError($"{option.Name} needs {needed.Name}");
        });
        return this;
    }

    /// <summary>For a command that changes nothing, and shows no entries.</summary>
    /// <param name="unless">A switch with which it does change something, and needs the role admin.</param>
    public NodeCommand ForMonitors(Option<bool>? unless = null)
    {
        _role = Role.Monitor;
        _changes = unless;
        return this;
    }

    /// <param name="key">The only key that the command reports on. The command must refuse an invalid one.</param>
    public NodeCommand ForReadersOf(Operand key)
    {
        _role = Role.Read;
        _readKey = key;
        return this;
    }

    public Requirement Requires(ParseResult given)
    {
        var command = $"{Parents.First().Name} {Name}";
        return _changes is not null && given.GetValue(_changes)
            ? new($"{command} {_changes.Name}", Role.Admin, null)
            : new(command, _role, Key.TryFrom(_readKey?.In(given), out var key, out _) ? key : null);
    }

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
