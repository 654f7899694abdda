using Mono.Cecil.Cil;

namespace Simulator.Weaver;

/// <summary>Puts the hooks into assemblies, and finds the calls that no hook replaces.</summary>
internal sealed class AssemblyWeaver(HookTable hooks)
{
    private readonly List<string> _faults = [];

    public Exemptions Exemptions { get; } = new();

    public IReadOnlyList<string> Faults => _faults;

    public void Weave(string input, string output)
    {
        using var assembly = AssemblyDefinition.ReadAssembly(input);
        foreach (var method in assembly.MainModule.GetTypes().SelectMany(type => type.Methods))
        {
            if (method.HasBody)
                Weave(method);
        }

        if (assembly.MainModule.GetType("Akka.Dispatch.Mailbox") is { } mailbox)
            LimitTurns(mailbox);
        assembly.Write(output);
    }

    /// <summary>
    /// Ends a mailbox's turn after one message. No dispatcher can: the lowest throughput allows two, and no deadline
    /// passes while virtual time stands still.
    /// </summary>
    private void LimitTurns(TypeDefinition mailbox)
    {
        var turn = mailbox.Methods.SingleOrDefault(
            method => method is { Name: "ProcessMailbox", Parameters: [{ Name: "left" }, ..] });
        if (turn is null)
        {
            _faults.Add($"{mailbox} has no ProcessMailbox(left, ...): adapt {nameof(LimitTurns)} to this Akka.NET");
            return;
        }

        turn.Body.Instructions.Insert(0, Instruction.Create(OpCodes.Ldc_I4_0));
        turn.Body.Instructions.Insert(1, Instruction.Create(OpCodes.Starg, turn.Parameters[0]));
    }

    private void Weave(MethodDefinition method)
    {
        foreach (var instruction in method.Body.Instructions)
        {
            if (instruction.Operand is MethodReference called && WatchedCalls.Contains(called))
                Weave(method, instruction, called);
        }
    }

    private void Weave(MethodDefinition method, Instruction instruction, MethodReference called)
    {
        if (IsAwait(method, called))
            return;
        var isCall = instruction.OpCode.Code is Code.Call or Code.Callvirt or Code.Newobj;
        if (isCall && hooks.Find(called, method.Module) is { } hook)
        {
            instruction.OpCode = OpCodes.Call;
            instruction.Operand = hook;
        }
        else if (!Exemptions.Contain(method))
        {
            _faults.Add(
                $"{method.FullName} calls {CallName.Of(called)}, which is real and not simulated: "
                + "write a hook in Simulator.Hooks, or say in Exemptions.cs why it does no harm");
        }
    }

    private static bool IsAwait(MethodDefinition method, MethodReference called) =>
        method.Name == "MoveNext" && WatchedCalls.IsAwaiter(called.DeclaringType.GetElementType().FullName);
}
