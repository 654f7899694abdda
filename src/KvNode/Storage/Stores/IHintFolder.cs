namespace KvNode.Hints;

/// <summary>
/// The named files in which a node keeps hints for its peers. Correctness does not depend on them. All members throw an
/// <see cref="IOException"/> when the disk fails.
/// </summary>
public interface IHintFolder
{
    /// <summary>Lists all files, in any order.</summary>
    IReadOnlyList<string> Names();

    /// <summary>Opens a file, creating it if necessary.</summary>
    IHintFile Open(string name);

    /// <summary>Does nothing if the file does not exist.</summary>
    void Delete(string name);
}
