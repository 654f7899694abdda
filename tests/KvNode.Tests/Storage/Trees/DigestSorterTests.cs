using KvMessages.Repair;
using KvNode.Storage.Trees;
using KvTesting.Processes;

namespace KvNode.Tests.Storage.Trees;

public sealed class DigestSorterTests
{
    [Theory]
    [InlineData(0, 1 << 20)]
    [InlineData(100, 1 << 20)]
    [InlineData(8000, 1 << 20)]
    [InlineData(8000, 20_000)]
    public void Digests_come_back_in_hash_order_from_memory_files_and_files_that_were_split(int count, int maxFile)
    {
        using var folder = new TestFolder();
        var sorter = new DigestSorter(Path.Combine(folder.Path, "digests"), maxFile);
        // Long keys fill the blocks.
        var digests = Enumerable.Range(1, count).Select(i => EntryStamp.Of(Samples.Put($"{i}".PadRight(1000), i)))
            .ToList();

        digests.ForEach(sorter.Add);

        Assert.Equal(digests.OrderBy(digest => digest.Key.Hash), sorter.Sorted());
        Assert.Empty(Directory.GetFiles(folder.Path));
    }
}
