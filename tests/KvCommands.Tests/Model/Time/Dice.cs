using System.Collections.Concurrent;

namespace KvCommands.Tests.Model.Time;

/// <summary>Seeded draws, by SplitMix64. Only <see cref="For"/> may be called by several threads.</summary>
internal sealed class Dice(ulong seed)
{
    private readonly ulong _seed = seed;
    private ulong _state = seed;

    private ConcurrentDictionary<string, ulong> Uses => LazyInitializer.EnsureInitialized(ref field);

    /// <summary>Dice for the n-th event of this name. So the order of two racing calls changes no draw.</summary>
    public Dice For(string name)
    {
        var use = Uses.AddOrUpdate(name, 1, (_, count) => count + 1);
        return new(name.Aggregate(Mix(_seed + use), (hash, letter) => Mix(hash + letter)));
    }

    public int Below(int limit) => (int)(Next() % (ulong)limit);

    public bool Chance(double share) => Fraction() < share;

    public T Pick<T>(params IReadOnlyList<T> choices) => choices[Below(choices.Count)];

    public TimeSpan Seconds(double least, double most) => TimeSpan.FromSeconds(least + ((most - least) * Fraction()));

    private static ulong Mix(ulong bits)
    {
        bits = (bits ^ (bits >> 30)) * 0xBF58476D1CE4E5B9;
        bits = (bits ^ (bits >> 27)) * 0x94D049BB133111EB;
        return bits ^ (bits >> 31);
    }

    private double Fraction() => (Next() >> 11) / (double)(1UL << 53);

    private ulong Next() => Mix(_state += 0x9E3779B97F4A7C15);
}
