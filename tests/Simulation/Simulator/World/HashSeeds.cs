using System.Reflection;
using System.Reflection.Emit;

namespace Simulator;

/// <summary>Gives the runtime the same seeds for hash codes in every process. It draws them when it starts.</summary>
internal static class HashSeeds
{
    private const ulong Seed = 42;

    // What the runtime makes of the probe with this seed.
    private const string Probe = "simulation";
    private const int HashOfProbe = 61924427;

    public static void Fix()
    {
        Set("System.Marvin", "<DefaultSeed>k__BackingField", Seed);
        Set("System.HashCode", "s_seed", (uint)Seed);
        if (Probe.GetHashCode() != HashOfProbe)
            throw new SimulationException($"texts have other hash codes in this runtime: {Probe.GetHashCode()}, "
                + $"not {HashOfProbe}, for '{Probe}'; a seed would not be the same run everywhere");
    }

    /// <summary>Reflection does not write static fields that are read-only; code that is made for it does.</summary>
    private static void Set<T>(string type, string field, T value)
    {
        var found = typeof(string).Assembly.GetType(type)?
            .GetField(field, BindingFlags.Static | BindingFlags.NonPublic);
        if (found?.FieldType != typeof(T))
            throw new SimulationException($"this runtime has no {type}.{field}: the seeds of its hashes are elsewhere");
        var setter = new DynamicMethod("Set", null, [typeof(T)], typeof(string).Module, skipVisibility: true);
        var code = setter.GetILGenerator();
        code.Emit(OpCodes.Ldsflda, found);
        code.Emit(OpCodes.Ldarg_0);
        code.Emit(OpCodes.Stobj, typeof(T));
        code.Emit(OpCodes.Ret);
        setter.CreateDelegate<Action<T>>()(value);
    }
}
