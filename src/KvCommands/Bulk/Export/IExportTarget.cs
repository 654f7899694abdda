namespace KvCommands.Bulk.Export;

/// <summary>Where an export goes. Until <see cref="Complete"/>, it must not pass for a whole export.</summary>
internal interface IExportTarget : IDisposable
{
    ExportState Start { get; }

    /// <summary>Whether the lines appear where a progress bar would.</summary>
    bool IsTerminal { get; }

    /// <summary>What an early end leaves behind, for the user; null if nothing.</summary>
    string? Aftermath { get; }

    /// <param name="lines">Whole lines.</param>
    /// <param name="reached">The state after them.</param>
    void Write(ReadOnlySpan<byte> lines, ExportState reached);

    void Complete();
}
