namespace KvPlatform.Processes;

/// <summary>How a system finds and signals the processes of a <see cref="ProcessTree"/>.</summary>
internal interface IProcessFamily
{
    void SetRoot(int id);

    /// <returns>The ids of those that run.</returns>
    IReadOnlyList<int> Look();

    /// <summary>It has no effect on a process that has ended, or that is another user's.</summary>
    void Send(int id, int signal);
}
