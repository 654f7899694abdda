namespace KvNode.Files;

/// <summary>What lies where in a data folder, and in a backup of one.</summary>
internal sealed record FolderFiles(string Folder)
{
    public const string JournalName = "journal.db";
    public const string EntriesName = "entries.db";
    public const string StateName = "state";
    public const string ClockName = "clock";
    public const string LoneName = "lone";
    public const string RingName = "ring";
    public const string FormatName = "format";
    public const string LockName = "lock";
    public const string AddressName = "address";
    public const string ReserveName = "reserve";
    public const string HintsName = "hints";
    public const string TakeoverName = "takeover";

    /// <summary>Where one of these is, somebody's data is.</summary>
    public bool HasData => new[] { Journal, Entries, State, Clock }.Any(Path.Exists);

    /// <summary>Events that are not in <see cref="State"/> yet.</summary>
    public string Journal => At(JournalName);

    /// <summary>The entry table of the release before, until it is taken over.</summary>
    public string Entries => At(EntriesName);

    /// <summary>Folder of the newest entry of each key, as far as it was flushed.</summary>
    public string State => At(StateName);

    /// <summary>Where the clock keeps its ceiling.</summary>
    public string Clock => At(ClockName);

    /// <summary>What the clock has stamped before the node had heard another one.</summary>
    public string Lone => At(LoneName);

    /// <summary>Who is in the ring.</summary>
    public string Ring => At(RingName);

    /// <summary>The version of the folder's format.</summary>
    public string Format => At(FormatName);

    /// <summary>Open as long as a process uses the folder.</summary>
    public string Lock => At(LockName);

    /// <summary>Of the node that ran here the last time.</summary>
    public string Address => At(AddressName);

    /// <summary>Space for the next start.</summary>
    public string Reserve => At(ReserveName);

    /// <summary>Folder of what other nodes have missed.</summary>
    public string Hints => At(HintsName);

    /// <summary>How far the data of the release before is in <see cref="State"/>.</summary>
    public string Takeover => At(TakeoverName);

    public string At(string name) => Path.Combine(Folder, name);
}
