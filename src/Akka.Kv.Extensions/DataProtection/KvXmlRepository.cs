using System.Security.Cryptography;
using System.Text;
using System.Xml;
using System.Xml.Linq;
using Akka.Kv.Client;
using Microsoft.AspNetCore.DataProtection.Repositories;
using Microsoft.Extensions.Logging;

namespace Akka.Kv.Extensions.DataProtection;

/// <summary>Keeps each element under a key of its own, which ends with the hash of its bytes.</summary>
/// <remarks>So a key can only ever have one value: no write replaces another, and any write can be repeated.</remarks>
/// <param name="prefix">Ends with a slash.</param>
internal sealed partial class KvXmlRepository(KvClient client, string prefix, ILogger log) : IDeletableXmlRepository
{
    private const int MaxAttempts = 4;
    private const int MaxNameLength = 100;

    private static readonly XmlWriterSettings Format = new()
    {
        Encoding = new UTF8Encoding(encoderShouldEmitUTF8Identifier: false),
        OmitXmlDeclaration = true,
        NewLineHandling = NewLineHandling.Entitize,
    };

    public IReadOnlyCollection<XElement> GetAllElements() =>
        [.. Blocking.Wait(ListAsync).Select(stored => stored.Element)];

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
    }

    public bool DeleteElements(Action<IReadOnlyCollection<IDeletableElement>> chooseElements)
    {
        ArgumentNullException.ThrowIfNull(chooseElements);
        var all = Blocking.Wait(ListAsync);
        chooseElements(all);
        foreach (var stored in all.Where(stored => stored.DeletionOrder is not null).OrderBy(s => s.DeletionOrder))
        {
            try
            {
                Repeat(() => client.DeleteAsync(stored.Key));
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

    private async Task<List<StoredElement>> ListAsync()
    {
        var all = new List<StoredElement>();
        await foreach (var entry in client.ListAsync(prefix).ConfigureAwait(false))
        {
            // A folder further down is the key ring of another application.
            if (!entry.Key.AsSpan(prefix.Length).Contains('/'))
                all.Add(new(entry.Key, Parse(entry)));
        }

        return all;
    }

    private sealed record StoredElement(string Key, XElement Element) : IDeletableElement
    {
        public int? DeletionOrder { get; set; }
    }
}
