namespace Simulator.Weaver;

/// <summary>The hooks by what they replace.</summary>
internal sealed class HookTable : IDisposable
{
    private readonly AssemblyDefinition _assembly;
    private readonly Dictionary<string, MethodDefinition> _hooks;

    private HookTable(AssemblyDefinition assembly, Dictionary<string, MethodDefinition> hooks)
    {
        _assembly = assembly;
        _hooks = hooks;
    }

    /// <param name="path">Of Simulator.Hooks.dll.</param>
    public static HookTable Read(string path)
    {
        var assembly = AssemblyDefinition.ReadAssembly(path);
        var hooks =
            from type in assembly.MainModule.Types
            from attribute in type.CustomAttributes
            where attribute.AttributeType.Name == "ReplacesAttribute"
            let replaced = (string)attribute.ConstructorArguments[0].Value
            from method in type.Methods
            where method.IsPublic && method.IsStatic
            select (Name: CallName.OfHook(method, replaced), Method: method);
        return new HookTable(assembly, hooks.ToDictionary(hook => hook.Name, hook => hook.Method));
    }

    /// <summary>What to call in place of a member, or null.</summary>
    public MethodReference? Find(MethodReference called, ModuleDefinition module)
    {
        if (!_hooks.TryGetValue(CallName.Of(called), out var hook))
            return null;
        var imported = module.ImportReference(hook);
        if (!hook.HasGenericParameters)
            return imported;
        var instance = new GenericInstanceMethod(imported);
        foreach (var argument in ((GenericInstanceType)called.DeclaringType).GenericArguments)
            instance.GenericArguments.Add(argument);
        return instance;
    }

    public void Dispose() => _assembly.Dispose();
}
