namespace KvDeploy.Tests;

[CollectionDefinition(nameof(ControlPlane))]
public sealed class ControlPlaneDefinition : ICollectionFixture<ControlPlane>;
