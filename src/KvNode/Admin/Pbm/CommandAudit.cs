using KvMessages.Access;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.Logging;

namespace KvNode.Admin.Pbm;

/// <summary>
/// Records commands in the audit log. It takes all that need the role admin, as every command does unless it declares
/// that it changes nothing.
/// </summary>
/// <param name="access">Null without <c>--secure</c>.</param>
internal sealed class CommandAudit(IServerAccess? access, ILoggerFactory loggers, TimeProvider time)
{
    private readonly ILogger _log = loggers.CreateLogger(AuditRecord.Category);

    /// <summary>For a client that is refused before its command is read.</summary>
    public void Refuse(HttpContext context) => WriterFor(context, operation: null, command: null)(AuditOutcome.Refused);

    /// <returns>Writes a record with the given <see cref="AuditOutcome"/>; null if the command gets none.</returns>
    public Action<string>? Begin(HttpContext context, Requirement? needs, string[] words) =>
        needs is { Role: Role.Admin } ? WriterFor(context, needs.Command, string.Join(' ', words)) : null;

    private Action<string> WriterFor(HttpContext context, string? operation, string? command)
    {
        // The API key may be revoked before the command ends.
        var keys = access?.Keys;
        string? header = context.Request.Headers.Authorization;
        var apiKey = (keys?.FindBearer(header) ?? keys?.FindExpired(header))?.Name;
        var address = context.Connection.RemoteIpAddress;
        var client = address is { IsIPv4MappedToIPv6: true } ? address.MapToIPv4() : address;
        return outcome =>
        {
            var record = new AuditRecord(time.GetUtcNow(), "command")
                .Add("apiKey", apiKey)
                .Add("client", client?.ToString())
                .Add("operation", operation)
                .Add("command", command)
                .Add("outcome", outcome)
                .Finish();
            CommandLog.AuditedCommand(_log, record);
        };
    }
}
