using System.CommandLine;
using System.CommandLine.Parsing;

namespace KvNode.Admin.Pbm;

/// <summary>A command's operand, given either by position or after its switch.</summary>
internal sealed class Operand
{
    private readonly Option<string> _switch;
    private readonly Argument<string> _bare;
    private readonly bool _isRequired;

    public Operand(string name, string description, bool isRequired, string spelling, params string[] others)
    {
        _isRequired = isRequired;
        _switch = new Option<string>(spelling, others) { Description = $"same as <{name}>", HelpName = name };
        _bare = new Argument<string>(name) { Description = description, Arity = ArgumentArity.ZeroOrOne };
    }

    public void AddTo(Command command)
    {
        command.Options.Add(_switch);
        command.Arguments.Add(_bare);
        command.Validators.Add(Check);
    }

    /// <summary>Null if it was not given.</summary>
    public string? In(ParseResult given) => given.GetValue(_switch) ?? given.GetValue(_bare);

    private void Check(CommandResult command)
    {
        var values = (command.GetResult(_switch)?.Tokens.Count ?? 0) + (command.GetResult(_bare)?.Tokens.Count ?? 0);
        if (values > 1)
            command.AddError($"{_switch.Name} was given {values} times");
        else if (values == 0 && _isRequired)
            command.AddError($"{command.Command.Name} needs {_switch.Name}: {_bare.Description}");
    }
}
