using KvMessages;
using KvMessages.Repair;
using KvNode.Repair.Exchange;

namespace KvNode.Tests.Repair;

public sealed class DigestMergeTests
{
    [Theory]
    [InlineData(1)]
    [InlineData(7)]
    [InlineData(1000)]
    public void Every_key_comes_once_with_each_partys_entry_wherever_the_pages_end(int pageSize)
    {
        var chance = new Random(pageSize);
        var keys = Enumerable.Range(0, 200).Select(i => Key.Of($"k{i}")).Order(EntryStamp.Order).ToList();
        var held = Array.ConvertAll([0, 0.1, 0.5, 1], share => keys.FindAll(_ => chance.NextDouble() < share));
        var (merge, rows) = (new DigestMerge(held.Length), new List<EntryStamp?[]>());

        while (merge.Dry is [var participant, ..])
        {
            var rest = held[participant].Skip(held[participant].IndexOf(merge.PositionOf(participant)!) + 1)
                .Select(key => new EntryStamp(key, new Version(1), IsTombstone: false, 0)).ToList();
            merge.Add(participant, new Stamps([.. rest.Take(pageSize)], IsLast: rest.Count < pageSize));
            rows.AddRange(merge.Take());
        }

        Assert.All(held, (own, participant) => Assert.Equal(
            keys.Select(key => own.Contains(key) ? key : null), rows.Select(row => row[participant]?.Key)));
    }
}
