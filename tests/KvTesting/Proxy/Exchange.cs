using System.Net.Sockets;
using System.Text;

namespace KvTesting.Proxy;

/// <summary>One request at the proxy. Unless it gets a whole answer, its connection is closed afterwards.</summary>
public sealed class Exchange(FaultProxy proxy, Message request, TcpClient caller, CancellationToken end)
{
    private volatile string _story = "";
    private volatile string[] _written = [];

    public FaultProxy Proxy => proxy;

    public Message Request => request;

    public TcpClient Connection => caller;

    public long ArrivedAt { get; } = Stopwatch.GetTimestamp();

    public bool IsGet => request.StartLine.StartsWith("GET ", StringComparison.Ordinal);

    public bool IsBatch => request.StartLine.StartsWith("POST /v0/batch", StringComparison.Ordinal);

    public bool IsStream => request.StartLine.StartsWith("GET /v0/watch", StringComparison.Ordinal)
        && request.StartLine.Contains("prefix=", StringComparison.Ordinal);

    public bool KeepsConnection { get; private set; }

    /// <summary>The request was sent to a node, whose answer is still missing.</summary>
    public bool IsAtNode { get => Volatile.Read(ref field); private set => Volatile.Write(ref field, value); }

    /// <summary>A node has answered that it applied a write of this request.</summary>
    public bool HasWritten => _written.Length > 0;

    /// <summary>The client has closed the connection of a stream, or of a request that hangs.</summary>
    public bool IsAbandoned { get => Volatile.Read(ref field); private set => Volatile.Write(ref field, value); }

    public bool Mentions(string text) => request.StartLine.Contains(text, StringComparison.Ordinal)
        || request.Body.Contains(text, StringComparison.Ordinal);

    /// <summary>Like <see cref="HasWritten"/>, for the keys that contain this text.</summary>
    public bool Wrote(string text) => _written.Any(key => key.Contains(text, StringComparison.Ordinal));

    /// <summary>Does what a healthy proxy does.</summary>
    public async Task Pass()
    {
        if (IsStream)
            await Stream(SendLine);
        else
            await Answer(await Forward());
    }

    /// <param name="node">Null for the proxy's own.</param>
    /// <returns>The node's answer, which the client has not got.</returns>
    public Task<Message> Forward(Uri? node = null) => Forward(request, node);

    /// <param name="altered">Sent in place of the client's request.</param>
    public async Task<Message> Forward(Message altered, Uri? node = null)
    {
        IsAtNode = true;
        try
        {
            var answer = await Upstream.Ask(node ?? proxy.Node, altered, end);
            _written = IsGet ? [] : Upstream.WrittenBy(altered, answer);
            Note($"the node answered {answer.Status}{(HasWritten ? " and wrote" : "")}");
            return answer;
        }
        finally
        {
            IsAtNode = false;
        }
    }

    public Task Answer(Message answer)
    {
        Note($"the client got {answer.Status}");
        KeepsConnection = true;
        return Send(answer.ToWire());
    }

    /// <param name="carry">Gets the length of each part, and ends when that part is to be sent.</param>
    public async Task AnswerInParts(Message answer, int partSize, Func<int, Task> carry)
    {
        var wire = Encoding.Latin1.GetBytes(answer.ToWire());
        for (var at = 0; at < wire.Length; at += partSize)
        {
            var part = wire.AsMemory(at, Math.Min(partSize, wire.Length - at));
            await carry(part.Length);
            await caller.GetStream().WriteAsync(part, end);
        }

        Note($"the client got {answer.Status}");
        KeepsConnection = true;
    }

    public Task AnswerHalf(Message answer)
    {
        Note("the client got half of the body");
        return Send(answer.ToWire()[..^((answer.Body.Length + 1) / 2)]);
    }

    /// <summary>Stands for time on a link or at a disk. Stopping the proxy cancels it.</summary>
    public Task Delay(TimeSpan time) => Task.Delay(time, end);

    public void Reset()
    {
        Note("reset");
        caller.Client.Close(timeout: 0);
    }

    /// <summary>Ends when the client gives up.</summary>
    public Task Hang()
    {
        Note("left hanging");
        return UntilAbandoned();
    }

    /// <summary>Opens the node's stream, until either side closes it.</summary>
    /// <param name="relay">Gets each line with its end, and says whether to keep the connection.</param>
    public async Task Stream(Func<string, Task<bool>> relay)
    {
        using var response = await Upstream.Send(proxy.Node, request, end);
        var head = Upstream.HeadOf(response);
        Note($"a stream with {head.Status}, after the id '{request.Header("Last-Event-ID")}'");
        await BeginChunks(head);
        using var lines = new StreamReader(await response.Content.ReadAsStreamAsync(end), Encoding.Latin1);
        await await Task.WhenAny(UntilAbandoned(), Relay());

        async Task Relay()
        {
            while (await lines.ReadLineAsync(end) is { } line)
            {
                if (!await relay($"{line}\n"))
                    return;
            }
        }
    }

    /// <summary>Sends an answer without its body, which <see cref="SendLine"/> supplies.</summary>
    public Task BeginChunks(Message answer) => Send($"{answer.Head}Transfer-Encoding: chunked\r\n\r\n");

    public Task EndChunks()
    {
        Note("the client got the answer's end");
        KeepsConnection = true;
        return Send("0\r\n\r\n");
    }

    /// <returns>True, so that the stream goes on.</returns>
    public async Task<bool> SendLine(string line)
    {
        await Send($"{line.Length:x}\r\n{line}\r\n");
        return true;
    }

    public void Note(string what) => _story += $"; {what}";

    public override string ToString() => $"{proxy.Url} {request.StartLine}{_story}";

    private async Task Send(string text) => await caller.GetStream().WriteAsync(Encoding.Latin1.GetBytes(text), end);

    private async Task UntilAbandoned()
    {
        try
        {
            await caller.GetStream().CopyToAsync(System.IO.Stream.Null, end);
        }
        catch (IOException)
        {
            // A reset is as good as a close.
        }

        IsAbandoned = true;
    }
}
