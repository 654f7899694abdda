namespace KvNode.Clock;

/// <summary>Keeps, across restarts, which versions a node stamped before it could check its time with a peer.</summary>
public interface ILoneStore
{
    /// <summary>What was saved last, or null when nothing ever was.</summary>
    /// <exception cref="IOException">It cannot be read.</exception>
    /// <exception cref="InvalidDataException">It is damaged.</exception>
    string? Load();

    /// <summary>
    /// Replaces the saved text, and returns once it would survive a power loss. A crash leaves either the old text or
    /// the new one.
    /// </summary>
    /// <exception cref="IOException">It cannot be written.</exception>
    void Save(string spans);
}
