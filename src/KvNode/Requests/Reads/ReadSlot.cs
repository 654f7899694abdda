namespace KvNode.Requests;

/// <summary>The progress of a read at one replica.</summary>
internal readonly struct ReadSlot
{
    /// <summary>Entry, reason or confirmation: no state has two of them.</summary>
    private readonly object? _content;

    private ReadSlot(Stage stage, object? content)
    {
        State = stage;
        _content = content;
    }

    internal enum Stage : byte
    {
        Idle,
        Asked,
        Holds,
        WritingBack,
        Failed,
    }

    public static ReadSlot Asked => new(Stage.Asked, null);

    public Stage State { get; }

    /// <summary>The entry that the replica holds, or that is being written back to it.</summary>
    public Entry? Entry => _content as Entry;

    /// <summary>Why the replica failed.</summary>
    public string? Reason => _content as string;

    /// <summary>An answer that does not count yet, because no replica has sent the value.</summary>
    public Confirmed? Confirmation => _content as Confirmed;

    public bool IsOutstanding => State is Stage.Asked or Stage.WritingBack;

    public static ReadSlot Confirming(Confirmed answer) => new(Stage.Asked, answer);

    public static ReadSlot Holding(Entry? entry) => new(Stage.Holds, entry);

    public static ReadSlot WritingBack(Entry entry) => new(Stage.WritingBack, entry);

    public static ReadSlot Failed(string reason) => new(Stage.Failed, reason);
}
