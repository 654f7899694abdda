namespace KvNode.Clock;

/// <summary>A store of the ceiling that also keeps the <see cref="TimeKeeper"/>'s state across restarts.</summary>
internal interface IReachedTimeStore
{
    /// <summary>Loaded and saved together with the ceiling, so it costs no sync. Any thread may set it.</summary>
    ReachedTime? Reached { get; set; }
}
