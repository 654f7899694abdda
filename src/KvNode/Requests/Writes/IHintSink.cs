namespace KvNode.Requests;

/// <summary>Takes the entries that replicas have missed, to deliver them later. Safe to use from all threads.</summary>
public interface IHintSink
{
    /// <summary>Never waits.</summary>
    /// <param name="from">How many replicas the write was meant for.</param>
    void Add(RingMember replica, Entry entry, int from);
}
