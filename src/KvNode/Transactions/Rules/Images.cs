using KvMessages;
using KvMessages.Client;
using KvMessages.Wire;

namespace KvNode.Transactions.Rules;

/// <summary>
/// An image is the state that a key had before the first transaction after a <see cref="View"/> wrote it. Its value is
/// the stored form of that entry or tombstone. The image itself never expires.
/// </summary>
internal static class Images
{
    /// <param name="views">As read after all intents were set, and before they were verified.</param>
    /// <param name="replaced">The verified entries of the written keys.</param>
    public static Task KeepAsync(Registers registers, ViewList views, IReadOnlyList<Entry> replaced) => Fork.WhenAll(
        from view in views.Open
        from entry in replaced
        where view.Prefix.Matches(entry.Key)
        select KeepAsync(registers, HiddenKeys.Image(view.Id, entry.Key), EntryCodec.ToBytes(entry)));

    public static Entry Read(Entry image) => EntryCodec.Read(HiddenKeys.SubjectOf(image.Key), image.Value);

    private static async Task KeepAsync(Registers registers, Key image, byte[] value)
    {
        while (await registers.WriteAsync(image, Condition.Absent, value) is not (Written or ConditionFailed))
        {
            // The outcome is unknown, and the write may be repeated.
        }
    }
}
