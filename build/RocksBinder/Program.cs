using Mono.Cecil;
using Mono.Cecil.Cil;

namespace RocksBinder;

/// <summary>
/// <c>RocksBinder INPUT OUTPUT</c> copies RocksDbSharp.dll so that each native function is bound at its first call.
/// The package declares them as abstract methods of <c>Native</c>, whose static constructor emits a subclass and binds
/// all 2,000. No setting avoids that. Here each method calls a P/Invoke instead, and the public API stays as it is.
/// </summary>
internal static class Program
{
    private static void Main(string[] args)
    {
        using var module = ModuleDefinition.ReadModule(args[0]);
        var native = module.GetType("RocksDbSharp.Native");
        var library = new ModuleReference("rocksdb");
        var imports = new TypeDefinition(
            native.Namespace, "NativeImports", TypeAttributes.Abstract | TypeAttributes.Sealed,
            module.TypeSystem.Object);
        module.ModuleReferences.Add(library);
        module.Types.Add(imports);

        foreach (var function in native.Methods.Where(method => method.IsAbstract))
        {
            imports.Methods.Add(ImportOf(function, library));
            Forward(function, imports.Methods[^1]);
        }

        InstantiateDirectly(native);
        module.Write(args[1]);
    }

    /// <summary>Only the types are copied, as in the package's own delegates, so marshalling stays the same.</summary>
    private static MethodDefinition ImportOf(MethodDefinition function, ModuleReference library)
    {
        var import = new MethodDefinition(
            function.Name, MethodAttributes.Assembly | MethodAttributes.Static, function.ReturnType)
        {
            IsPreserveSig = true,
            PInvokeInfo = new(PInvokeAttributes.CallConvWinapi | PInvokeAttributes.NoMangle, function.Name, library),
        };
        foreach (var parameter in function.Parameters)
            import.Parameters.Add(new ParameterDefinition(parameter.ParameterType));
        return import;
    }

    private static void Forward(MethodDefinition function, MethodDefinition import)
    {
        function.IsAbstract = false;
        function.Body = new MethodBody(function);
        var code = function.Body.GetILProcessor();
        foreach (var parameter in function.Parameters)
            code.Emit(OpCodes.Ldarg, parameter);
        code.Emit(OpCodes.Call, import);
        code.Emit(OpCodes.Ret);
    }

    /// <summary>Turns <c>Instance = Auto.Import&lt;Native&gt;(...)</c> into <c>Instance = new Native()</c>.</summary>
    /// <exception cref="InvalidOperationException">This version of the package binds in another way.</exception>
    private static void InstantiateDirectly(TypeDefinition native)
    {
        native.IsAbstract = false;
        var initializer = native.Methods.Single(method => method is { IsConstructor: true, IsStatic: true }).Body;
        var call = initializer.Instructions.Single(step => step.Operand is MethodReference { Name: "Import" });
        var code = initializer.GetILProcessor();
        foreach (var _ in ((MethodReference)call.Operand).Parameters)
            code.InsertBefore(call, code.Create(OpCodes.Pop));
        call.OpCode = OpCodes.Newobj;
        call.Operand = native.Methods.Single(method => method is { IsConstructor: true, IsStatic: false });
    }
}
