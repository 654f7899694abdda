using KvNode.History;
using KvNode.Storage.Stores;

namespace KvNode.Tests.History;

public sealed class HistoryStoresTests
{
    private static readonly FolderHistory Begun = FolderHistory.None.Begin(1, default, isIntact: true);

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void A_database_that_loses_only_its_last_copy_stays_one_serial_behind_the_folder(bool isUnreachable)
    {
        var database = new Store();
        var stores = new HistoryStores(new Store(), database);
        SaveBoth(stores);
        var onStandby = database.Load()!;
        SaveBoth(stores);
        Assert.False(stores.IsTableRolledBack());

        database.Save(onStandby);
        database.IsUnreachable = isUnreachable;
        if (isUnreachable)
            Assert.Throws<IOException>(() => stores.IsTableRolledBack());
        else
            Assert.True(stores.IsTableRolledBack());
        stores.Save(Begun with { Incarnation = 7 });

        Assert.Equal(7, stores.Load().Incarnation);
        Assert.Equal(HistoryText.Read(onStandby).Serial + 1, stores.Load().Serial);
    }

    private static void SaveBoth(HistoryStores stores)
    {
        Assert.False(stores.IsTableRolledBack());
        stores.Save(Begun);
        Assert.True(stores.TrySaveCopy(Begun));
    }

    private sealed class Store : ITextStore, ITableHistory
    {
        private string? _text;

        public bool IsUnreachable { get; set; }

        public string? Load() => IsUnreachable ? throw new IOException("the server is down") : _text;

        public void Save(string text) => _text = text;

        public bool TryReplace(string? expected, string history) =>
            Interlocked.CompareExchange(ref _text, history, expected) == expected;
    }
}
