using System.Security.Cryptography;
using System.Text;
using System.Xml;
using System.Xml.Linq;
using Microsoft.AspNetCore.DataProtection.Repositories;

namespace Akka.Kv.Extensions.DataProtection;

/// <summary>Keeps each element under a key of its own, which ends with the hash of its bytes.</summary>
/// <remarks>
/// So a key can only ever have one value: no write replaces another, and any write can be repeated. Elements that the
/// ring has lost stay in use, or all cookies would become invalid and revoked keys valid. They are not written back:
/// the ring may be another's, or an operator may have deleted them all.
/// </remarks>
/// <param name="prefix">Ends with a slash.</param>
internal sealed partial class KvXmlRepository(IKvClient client, string prefix, ILogger log) : IDeletableXmlRepository
{
    private const int MaxAttempts = 4;
    private const int MaxNameLength = 100;

    private static readonly XmlWriterSettings Format = new()
    {
        Encoding = new UTF8Encoding(encoderShouldEmitUTF8Identifier: false),
        OmitXmlDeclaration = true,
        NewLineHandling = NewLineHandling.Entitize,
    };

    private readonly Lock _gate = new();
    private readonly PrefixCopy _copy = new([]);

    public IReadOnlyCollection<XElement> GetAllElements() => [.. Load().Select(stored => stored.Element)];

    public void StoreElement(XElement element, string friendlyName)
    {
        ArgumentNullException.ThrowIfNull(element);
        using var buffer = new MemoryStream();
        using (var writer = XmlWriter.Create(buffer, Format))
            element.WriteTo(writer);
        var bytes = buffer.ToArray();
        var name = string.Concat((friendlyName ?? "").Where(IsPlain).Take(MaxNameLength));
        var key = $"{prefix}{name}.{Convert.ToHexString(SHA256.HashData(bytes)).ToLowerInvariant()}";
        Repeat(() => client.PutAsync(key, bytes));
        // Without its version: a write to an emptied ring must not count as proof that the data has survived.
        Remember(new KvChange.Put(new KvEntry(key, bytes, version: default)));
    }

    public bool DeleteElements(Action<IReadOnlyCollection<IDeletableElement>> chooseElements)
    {
        ArgumentNullException.ThrowIfNull(chooseElements);
        var all = Load();
        chooseElements(all);
        foreach (var stored in all.Where(stored => stored.DeletionOrder is not null).OrderBy(s => s.DeletionOrder))
        {
            try
            {
                Repeat(() => client.DeleteAsync(stored.Key));
                Remember(new KvChange.Delete(stored.Key));
            }
            catch (KvException e)
            {
                LogNotDeleted(log, stored.Key, e.Message);
                return false;
            }
        }

        return true;
    }

    [LoggerMessage(4103, LogLevel.Warning, "Deleting {Key} failed, so the elements after it were kept. {Failure}")]
    private static partial void LogNotDeleted(ILogger log, string key, string failure);

    [LoggerMessage(4110, LogLevel.Warning,
        "The ring seems to have lost Data Protection's keys under {Prefix}. Elements missing: {Count}. "
        + "This instance uses them until it stops. Restore them before that.")]
    private static partial void LogLost(ILogger log, string prefix, int count);

    private static bool IsPlain(char letter) => char.IsAsciiLetterOrDigit(letter) || letter is '-' or '_';

    private static void Repeat(Func<Task> write)
    {
        for (var attempt = 1; ; attempt++)
        {
            try
            {
                Blocking.Wait(write);
                return;
            }
            catch (KvOutcomeUnknownException) when (attempt < MaxAttempts)
            {
                continue;
            }
        }
    }

    private static XElement Parse(KvEntry entry)
    {
        try
        {
            using var reader = XmlReader.Create(new MemoryStream(entry.Value));
            return XElement.Load(reader);
        }
        // Skipping it could drop a revocation, and so bring a revoked key back into use.
        catch (XmlException e)
        {
            throw new InvalidDataException(
                $"The value of '{entry.Key}' is not XML. Restore it, or move it out of Data Protection's prefix.",
                e);
        }
    }

    private void Remember(KvChange change)
    {
        lock (_gate)
            _copy.Apply(change);
    }

    private List<StoredElement> Load()
    {
        var listed = Blocking.Wait(ListAsync);
        // First, so that a damaged value is never remembered.
        var all = listed.ConvertAll(entry => new StoredElement(entry.Key, Parse(entry)));
        List<KvEntry> lost;
        lock (_gate)
        {
            _copy.Replace(listed);
            lost = [.. _copy.Entries.Where(held => held.IsLost).Select(held => held.Entry)];
        }

        if (lost.Count > 0)
            LogLost(log, prefix, lost.Count);
        all.AddRange(lost.Select(entry => new StoredElement(entry.Key, Parse(entry))));
        return all;
    }

    private async Task<List<KvEntry>> ListAsync()
    {
        var all = new List<KvEntry>();
        await foreach (var entry in client.ListAsync(prefix).ConfigureAwait(false))
        {
            // A folder further down is the key ring of another application.
            if (!entry.Key.AsSpan(prefix.Length).Contains('/'))
                all.Add(entry);
        }

        return all;
    }

    private sealed record StoredElement(string Key, XElement Element) : IDeletableElement
    {
        public int? DeletionOrder { get; set; }
    }
}
