using KvSimulation.Plans;

namespace KvSimulation.Running;

/// <summary>A client that watches, over many connections to any nodes.</summary>
internal interface IWatcher
{
    bool HasLeft { get; }

    /// <summary>Ends the client's previous watch, if it still runs.</summary>
    void Begin(PlannedWatch watch);

    /// <summary>Reads on without pauses, and leaves once its copy must reflect all that has happened by now.</summary>
    void CatchUp();
}
