namespace KvNode.MultiNode.Deploy;

[CollectionDefinition(nameof(ControlPlane))]
public sealed class ControlPlaneDefinition : ICollectionFixture<ControlPlane>;
