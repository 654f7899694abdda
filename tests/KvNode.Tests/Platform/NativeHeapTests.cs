using System.Runtime.InteropServices;
using KvPlatform;
using KvTesting.Platform;

namespace KvNode.Tests.Platform;

/// <summary>Runs alone, since other tests would take the freed blocks.</summary>
[Needs(Need.Linux)]
[Collection(nameof(NativeHeapTests))]
[CollectionDefinition(nameof(NativeHeapTests), DisableParallelization = true)]
public sealed class NativeHeapTests
{
    /// <summary>Below the size at which malloc maps a block by itself.</summary>
    private const int Size = 64 << 10;

    [Fact]
    public void Pages_that_are_freed_between_used_ones_return_to_the_system()
    {
        var time = new ManualTime();
        using var trimming = NativeHeap.KeepTrimmed(time);
        var groups = Enumerable.Range(0, 256).Select(_ => Filled()).Chunk(8).ToList();
        var freed = groups.SelectMany(group => group[..^1]).ToList();
        freed.ForEach(Marshal.FreeHGlobal);

        time.FireTimers();

        // The runtime's threads may have taken some of them meanwhile.
        var resident = freed.Count(block => LinuxProcess.Current.IsResident(block + Size / 2));
        Assert.InRange(resident, 0, freed.Count / 2);
        groups.ForEach(group => Marshal.FreeHGlobal(group[^1]));
    }

    private static nint Filled()
    {
        var block = Marshal.AllocHGlobal(Size);
        Marshal.Copy(new byte[Size], 0, block, Size);
        return block;
    }
}
