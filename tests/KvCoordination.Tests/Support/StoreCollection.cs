namespace KvCoordination.Tests.Support;

[CollectionDefinition(nameof(Store))]
public sealed class StoreCollection : ICollectionFixture<Store>;
