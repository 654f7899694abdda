using System.Reflection;
using Akka.Util.Internal;

namespace Simulator;

/// <summary>
/// The numbers that Akka.NET counts for a whole process, and puts into names of actors. Each world begins with the same
/// ones, so that a run does not depend on those before it.
/// </summary>
internal static class AkkaCounters
{
    private const BindingFlags Statics =
        BindingFlags.Static | BindingFlags.Public | BindingFlags.NonPublic | BindingFlags.DeclaredOnly;

    private static readonly (FieldInfo Field, int First)[] Numbers =
        [.. Fields(typeof(int)).Select(field => (field, (int)field.GetValue(null)!))];

    private static readonly (AtomicCounter Counter, int First)[] Counters =
        [.. Fields(typeof(AtomicCounter)).Select(field => (AtomicCounter)field.GetValue(null)!)
            .Select(counter => (counter, counter.Current))];

    public static void Reset()
    {
        foreach (var (field, first) in Numbers)
            field.SetValue(null, first);
        foreach (var (counter, first) in Counters)
            counter.GetAndSet(first);
    }

    private static IEnumerable<FieldInfo> Fields(Type type) =>
        from assembly in new[] { "Akka", "Akka.Remote", "Akka.Persistence" }
        from owner in Assembly.Load(assembly).GetTypes()
        where !owner.ContainsGenericParameters
        from field in owner.GetFields(Statics)
        where field.FieldType == type && !field.IsLiteral && (type != typeof(int) || !field.IsInitOnly)
        select field;
}
