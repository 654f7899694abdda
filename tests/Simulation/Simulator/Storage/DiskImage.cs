namespace Simulator;

/// <summary>The files of a <see cref="SimulatedDisk"/> at one moment, by name. They never change.</summary>
internal sealed record DiskImage(IReadOnlyDictionary<string, DiskFile> Files);
