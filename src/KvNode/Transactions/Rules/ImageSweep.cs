namespace KvNode.Transactions.Rules;

/// <summary>Replaces this node's copies of the images of closed views by tombstones of the same version.</summary>
internal static class ImageSweep
{
    /// <param name="timeout">For each page.</param>
    /// <returns>How many pages had nothing but tombstones.</returns>
    /// <exception cref="StepFailedException">Images may be left.</exception>
    public static async Task<int> RunAsync(IProcedureHost host, TimeSpan timeout)
    {
        var emptyPages = 0;
        for (var rows = new OwnRows(HiddenKeys.Images, new Registers(host, TimeSpan.MaxValue)); rows.HasMore;)
        {
            var images = await rows.NextAsync();
            if (images.Count == 0)
            {
                emptyPages++;
                continue;
            }

            // Read the views after the scan. Otherwise a view could open in between, and its images would be mistaken
            // for those of a closed view.
            var registers = new Registers(host, host.Now + timeout);
            var views = await new Views(registers).ReadAndPruneAsync();
            var old = images.Select(row => row.Entry).Where(image => views.Find(HiddenKeys.ViewOf(image.Key)) is null);
            var replies = await Task.WhenAll(old.Select(image => host.AskOwnAsync(new WriteReplica(image.Expire()))));
            if (replies.OfType<ReplicaFailed>().FirstOrDefault() is { } failed)
                throw registers.Failure(failed.Reason);
        }

        return emptyPages;
    }
}
