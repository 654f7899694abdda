namespace KvNode.Requests;

/// <summary>What a <see cref="WriteQuorum"/> concludes from the answers so far.</summary>
public enum WriteVerdict
{
    /// <summary>More answers are needed.</summary>
    Waiting,

    /// <summary><c>ack</c> replicas have journaled the entry under this round's version.</summary>
    Acknowledged,

    /// <summary>
    /// The entry needs a version above <see cref="WriteQuorum.Newest"/>: stamp it and send it to all again.
    /// </summary>
    StampAnew,

    /// <summary>
    /// The entry needs a new version, but the replica <see cref="WriteQuorum.Replaceable"/> must first replace this
    /// round's version with it.
    /// </summary>
    Replace,

    /// <summary>The replica has replaced the version: send the restamped entry to the others.</summary>
    Replaced,

    /// <summary><c>ack</c> cannot be reached any more.</summary>
    Failed,
}
