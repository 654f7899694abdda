using System.CommandLine;
using System.Text.Json;
using KvMessages.Access;
using KvNode.Admin.Pbm.Wire;
using Microsoft.AspNetCore.Connections;
using Microsoft.AspNetCore.Hosting.Server;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Http.Features;
using Microsoft.Extensions.Logging;

namespace KvNode.Admin.Pbm;

/// <summary>What Kestrel calls for each request of <c>pbm</c>.</summary>
/// <param name="access">Null without <c>--secure</c>.</param>
/// <param name="stopping">Cancels the running commands.</param>
internal sealed class CommandApplication(
    CommandTree commands, RequestGuard guard, CommandAccess? access, CommandAudit audit, ILogger log,
    CancellationToken stopping) : IHttpApplication<HttpContext>
{
    public HttpContext CreateContext(IFeatureCollection contextFeatures) => new DefaultHttpContext(contextFeatures);

    public void DisposeContext(HttpContext context, Exception? exception)
    {
        // Kestrel owns the context's features.
    }

    public async Task ProcessRequestAsync(HttpContext context)
    {
        if (context.Features.Get<Clients.OneTooMany>() is { Max: var max })
            await RefuseAsync(
                context, StatusCodes.Status503ServiceUnavailable,
                $"too many clients: the limit is {max} (petabridge.cmd.max-clients)");
        else if (guard.Refusal(context) is var (status, reason))
            await RefuseAsync(context, status, reason);
        else if (access?.Authenticate(context) is { } denial)
        {
            if (context.Request.Path == WireTypes.CommandPath)
                audit.Refuse(context);
            await RefuseAsync(context, denial);
        }
        else
            await ServeAsync(context);
    }

    private async Task ServeAsync(HttpContext context)
    {
        try
        {
            var words = await JsonSerializer.DeserializeAsync(
                context.Request.Body, WireTypes.Default.StringArray, context.RequestAborted) ?? [];
            context.Response.ContentType = "application/x-ndjson; charset=utf-8";
            if (context.Request.Path == WireTypes.CommandPath)
                await CarryOutAsync(words, context);
            else if (context.Request.Path == WireTypes.CompletionPath)
                await WriteAsync(context, JsonSerializer.Serialize(
                    commands.Complete(string.Join(' ', words)), WireTypes.Default.StringArray));
            else
                await RefuseAsync(context, StatusCodes.Status404NotFound, "this node's release has no such endpoint");
        }
        catch (BadHttpRequestException fault)
        {
            var reason = fault.StatusCode == StatusCodes.Status413PayloadTooLarge
                ? "the command is too long (petabridge.cmd.max-command-size)"
                : fault.Message;
            await RefuseAsync(context, fault.StatusCode, reason);
        }
        catch (JsonException fault)
        {
            await RefuseAsync(context, StatusCodes.Status400BadRequest, $"malformed command: {fault.Message}");
        }
        catch (Exception fault) when (IsDisconnect(fault, context))
        {
            // No reply can be sent. Without the abort, Kestrel would try to read the rest of the body.
            context.Abort();
        }
    }

    /// <summary>A read of the body may fail before Kestrel marks the request as aborted.</summary>
    private static bool IsDisconnect(Exception fault, HttpContext context) =>
        fault is IOException or ConnectionAbortedException
            or TaskCanceledException { InnerException: ConnectionAbortedException }
        || (fault is OperationCanceledException && context.RequestAborted.IsCancellationRequested);

    private async Task CarryOutAsync(string[] words, HttpContext context)
    {
        // Not disposed, since a reload may still cancel it. It has no timer.
        var revoked = new CancellationTokenSource();
        using var end =
            CancellationTokenSource.CreateLinkedTokenSource(context.RequestAborted, stopping, revoked.Token);
        Task Reply(CommandReply reply) =>
            WriteAsync(context, JsonSerializer.Serialize(reply, WireTypes.Default.CommandReply));
        try
        {
            var given = commands.Parse(words);
            var needs = CommandTree.CommandIn(given)?.Requires(given);
            var record = audit.Begin(context, needs, words);
            if (needs is not null && access?.Authorize(context, needs, words) is { } denial)
            {
                record?.Invoke(AuditOutcome.Refused);
                await RefuseAsync(context, denial);
                return;
            }

            // Send the headers now, so that the client does not time out during a long command.
            await context.Response.StartAsync(end.Token);
            await context.Response.Body.FlushAsync(end.Token);
            using var watch = access?.Watch(context.Request.Headers.Authorization, needs, revoked);
            await RunAsync(given, access?.AllowsAdmin(context) ?? true, Reply, record, end.Token);
        }
        catch (OperationCanceledException) when (revoked.IsCancellationRequested)
        {
            var reason = access?.IfExpired(context.Request.Headers.Authorization)?.Message
                ?? "the API key was revoked, or has lost the role";
            await Reply(new CommandReply(reason, CommandReply.Denied));
        }
        catch (OperationCanceledException) when (context.RequestAborted.IsCancellationRequested)
        {
            // The client has gone. A write notices that at once, while linked tokens are cancelled later.
        }
        catch (OperationCanceledException) when (end.IsCancellationRequested)
        {
            await Reply(new CommandReply("the node is stopping", CommandReply.Failed));
        }
        catch (CommandFailedException failure)
        {
            await Reply(new CommandReply(failure.Message, failure.ExitCode));
        }
        catch (Exception failure)
        {
            CommandLog.Failed(log, failure, string.Join(' ', words.Take(2)), failure.Message);
            await Reply(new CommandReply(failure.Message, CommandReply.Failed));
        }
    }

    /// <summary>Records the start too, since a command may run for hours, or outlive its node.</summary>
    private static async Task RunAsync(
        ParseResult given, bool isAdmin, Func<CommandReply, Task> reply, Action<string>? record, CancellationToken end)
    {
        record?.Invoke(AuditOutcome.Started);
        try
        {
            await CommandTree.RunAsync(given, isAdmin, reply, end);
            record?.Invoke(AuditOutcome.Ok);
        }
        catch (Exception failure)
        {
            record?.Invoke(failure is CommandFailedException ? AuditOutcome.Failed : AuditOutcome.Unknown);
            throw;
        }
    }

    private Task RefuseAsync(HttpContext context, Denial denial)
    {
        context.Response.Headers.WWWAuthenticate = denial.Challenge;
        return RefuseAsync(context, denial.Status, denial.Message);
    }

    private async Task RefuseAsync(HttpContext context, int status, string reason)
    {
        CommandLog.Refused(log, $"{context.Connection.RemoteIpAddress}", reason);
        context.Response.StatusCode = status;
        context.Response.ContentType = WireTypes.RefusalType + "; charset=utf-8";
        context.Response.Headers.Connection = "close";
        await context.Response.WriteAsync(reason);
    }

    private static Task WriteAsync(HttpContext context, string line) =>
        context.Response.WriteAsync(line + "\n", context.RequestAborted);
}
