using KvMessages;
using KvMessages.Replica;

namespace KvNode.Transactions.Rules;

/// <summary>Replaces this node's copies of the images of closed views by tombstones of the same version.</summary>
internal static class ImageSweep
{
    /// <param name="timeout">For each page.</param>
    /// <exception cref="StepFailedException">Images may be left.</exception>
    public static async Task RunAsync(IProcedureHost host, TimeSpan timeout)
    {
        for (var rows = new OwnRows(HiddenKeys.Images, new Registers(host, TimeSpan.MaxValue)); rows.HasMore;)
        {
            var images = await rows.NextAsync();
            if (images.Count == 0)
                continue;
            // In this order: an image of a view that has opened since the list was read would be taken for old.
            var registers = new Registers(host, host.Now + timeout);
            var views = await new Views(registers).ReadAndPruneAsync();
            var old = images.Select(row => row.Entry).Where(image => views.Find(HiddenKeys.ViewOf(image.Key)) is null);
            var replies = await Task.WhenAll(old.Select(image => host.AskOwnAsync(new WriteReplica(image.Expire()))));
            if (replies.OfType<ReplicaFailed>().FirstOrDefault() is { } failed)
                throw registers.Failure(failed.Reason);
        }
    }
}
