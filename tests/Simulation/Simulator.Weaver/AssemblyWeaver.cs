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

        assembly.Write(output);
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
