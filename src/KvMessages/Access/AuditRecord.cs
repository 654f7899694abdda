using System.Globalization;
using System.Text;
using System.Text.Encodings.Web;

namespace KvMessages.Access;

/// <summary>
/// Builds the message of an audit event: a JSON object in printable ASCII, so that no text of a client can end the
/// line, pose as a field, or control a terminal. Fields that are null are left out.
/// </summary>
internal sealed class AuditRecord
{
    /// <summary>The log category. Every message in it must be such a record.</summary>
    public const string Category = "Akka.Kv.Audit";

    /// <summary>How every record begins. Readers of the log find the records by it.</summary>
    public const string Opening = "{\"time\":";

    private readonly StringBuilder _json = new(capacity: 256);

    public AuditRecord(DateTimeOffset time, string type) =>
        _json.Append(CultureInfo.InvariantCulture, $"{Opening}\"{time.UtcDateTime:O}\",\"type\":\"{type}\"");

    public AuditRecord Add(string name, string? text)
    {
        if (text is not null)
            _json.Append(CultureInfo.InvariantCulture, $",\"{name}\":\"{JavaScriptEncoder.Default.Encode(text)}\"");
        return this;
    }

    public AuditRecord Add(string name, int? number)
    {
        if (number is { } some)
            _json.Append(CultureInfo.InvariantCulture, $",\"{name}\":{some}");
        return this;
    }

    /// <summary>Ends the record. Call it once.</summary>
    public string Finish() => _json.Append('}').ToString();
}
