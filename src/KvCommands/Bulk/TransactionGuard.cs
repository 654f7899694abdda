using System.Buffers.Binary;
using System.Runtime.InteropServices;
using System.Security.Cryptography;
using Akka.Kv.Client.Views;

namespace KvCommands.Bulk;

/// <summary>
/// Finds the transactions that a command may have split by writing their keys one at a time. It keeps a view open from
/// before the first write until after the last, so each key that a transaction writes meanwhile gets an image.
/// </summary>
/// <param name="noun">What the user calls the command.</param>
/// <param name="timeout">How long to wait for a view.</param>
internal sealed class TransactionGuard(KvClient client, string noun, TimeSpan timeout, Action<string> note)
    : IAsyncDisposable
{
    /// <summary>Hashes, since the keys of a whole ring may not fit into memory.</summary>
    private readonly List<long> _covered = [];

    private readonly List<(long Key, KvVersion Version)> _created = [];
    private readonly List<string> _prefixes = [];

    private volatile View[] _views = [];
    private string? _prefixWithoutView;

    /// <summary>All keys that the command may write; null if it may write any under its prefixes.</summary>
    public IReadOnlyList<string>? Keys { get; init; }

    /// <inheritdoc cref="ViewOpener.IsForBackup"/>
    public bool IsForBackup { get; init; }

    /// <summary>Whether the ring had written a transaction when the guard was opened.</summary>
    public bool HasView => _views.Length > 0;

    /// <summary>Guards the keys under a prefix. It may be called for several prefixes.</summary>
    /// <returns>Null if the ring has never written a transaction.</returns>
    /// <exception cref="KvException">The ring has failed or refused.</exception>
    public async Task<View?> OpenAsync(string prefix)
    {
        var view = await OpenViewAsync(prefix);
        _prefixes.Add(prefix);
        if (view is null)
            _prefixWithoutView = prefix;
        else
            _views = [.. _views, view];
        return view;
    }

    /// <summary>Notes a key that the command writes.</summary>
    public void Cover(string key)
    {
        if (HasView)
            _covered.Add(HashOf(key));
    }

    /// <summary>Notes an entry that the command writes, and passes it on.</summary>
    public Item Cover(Item item)
    {
        Cover(item.Key);
        return item;
    }

    /// <summary>Notes the version with which the command has created a key. Call it at most once for each.</summary>
    public void NoteCreated(string key, KvVersion version)
    {
        if (HasView)
            _created.Add((HashOf(key), version));
    }

    /// <summary>Call it after the last write.</summary>
    /// <param name="overwrites">
    /// False if the keys were only created. A transaction then counts as later than the command's write if it has found
    /// the created value or a newer one.
    /// </param>
    /// <returns>The covered keys that transactions have written, perhaps before the command did.</returns>
    /// <exception cref="CommandFailure">The ring cannot tell.</exception>
    /// <exception cref="KvException">The ring has failed or refused.</exception>
    public async Task<List<string>> FindContestedAsync(bool overwrites)
    {
        if (_prefixWithoutView is { } prefix && await OpenViewAsync(prefix) is { } late)
        {
            await late.DisposeAsync();
            throw new CommandFailure(
                ExitCode.Failure, $"The ring wrote its first transaction during the {noun}, which may have split it.");
        }

        if (_covered.Count == 0)
            return [];
        _covered.Sort();
        _created.Sort();
        if (overwrites)
            await AwaitTransactionsAsync();
        try
        {
            return await _views.ToAsyncEnumerable().SelectMany(view => view.ListImagesAsync())
                .Where(image => IsContested(HashOf(image.Key), image.Version))
                .Select(image => image.Key).Distinct().ToListAsync();
        }
        catch (KvRefusedException e) when (e.ProblemType == View.ClosedProblem)
        {
            throw Closed(e);
        }

        bool IsContested(long key, KvVersion? found) => _covered.BinarySearch(key) >= 0
            && (overwrites || found is not { } version || IsCreatedAfter(key, version));
    }

    /// <inheritdoc cref="FindContestedAsync"/>
    /// <param name="warn">Is told of each contested key.</param>
    /// <exception cref="CommandFailure">A transaction may be split.</exception>
    public async Task RequireNoneSplitAsync(bool overwrites, Action<string> warn)
    {
        var contested = await FindContestedAsync(overwrites);
        foreach (var key in contested)
            warn($"A transaction has written the key '{key}' during the {noun}.");
        if (contested.Count > 0)
        {
            throw new CommandFailure(
                ExitCode.Failure,
                $"Transactions have written {Progress.Entries(contested.Count)} during the {noun}, which may have "
                + "undone only a part of them.");
        }
    }

    public CommandFailure Closed(KvRefusedException cause) => new(
        ExitCode.Failure,
        $"The ring closed the {noun}'s view too early, so a transaction may be split. Check 'akka-kv status', the "
        + $"connection and the nodes' clocks. The cause: {cause.Message}", cause);

    /// <inheritdoc cref="WholeListing.Interrupt"/>
    public void Interrupt()
    {
        foreach (var view in _views)
            view.Close(WholeListing.InterruptionLimit);
    }

    public async ValueTask DisposeAsync()
    {
        foreach (var view in _views)
            await view.DisposeAsync();
    }

    private bool IsCreatedAfter(long key, KvVersion version)
    {
        var index = _created.BinarySearch((key, version));
        return index < 0 && ~index < _created.Count && _created[~index].Key == key;
    }

    private static long HashOf(string key)
    {
        Span<byte> hash = stackalloc byte[SHA256.HashSizeInBytes];
        SHA256.HashData(MemoryMarshal.AsBytes(key.AsSpan()), hash);
        return BinaryPrimitives.ReadInt64LittleEndian(hash);
    }

    /// <summary>
    /// A plain write replaces a key that a running transaction has locked, and that transaction writes its images only
    /// later. If any of its other locks has survived, a read of that key waits until it has ended.
    /// </summary>
    private async Task AwaitTransactionsAsync() => _ = Keys is null
        ? await _prefixes.ToAsyncEnumerable().SelectMany(prefix => client.ListKeysOfAllNodesAsync(prefix))
            .LongCountAsync()
        : await CurrentValues.ReadAsync(client, Keys).LongCountAsync();

    private Task<View?> OpenViewAsync(string prefix) =>
        new ViewOpener(client.Ring, prefix, timeout, note) { IsForBackup = IsForBackup }.OpenAsync();
}
