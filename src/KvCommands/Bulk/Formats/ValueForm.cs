namespace KvCommands.Bulk.Formats;

/// <summary>What the field <c>value</c> of a JSON line holds.</summary>
internal enum ValueForm
{
    /// <summary>As in an export, and with <c>--json</c>.</summary>
    Text,

    /// <summary>As in the HTTP API.</summary>
    Base64,
}
