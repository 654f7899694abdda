using System.Collections.Concurrent;
using System.Text;
using System.Text.Json;
using System.Text.Json.Nodes;
using KvTesting.Processes;

namespace KvTesting.Drivers;

/// <summary>A running driver of a client, as docs/use/client-contract.md describes it.</summary>
public sealed class DriverProcess : IDisposable
{
    private readonly TestFolder _folder = new();
    private readonly string[] _command;
    private readonly ChildProcess _process;
    private readonly ConcurrentDictionary<long, TaskCompletionSource<JsonNode>> _asked = new();
    private readonly ConcurrentDictionary<string, ConcurrentQueue<JsonNode>> _events = new();
    private readonly TaskCompletionSource<string> _broken = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private readonly Lock _input = new();
    private long _lastId;

    /// <param name="prepare">Gets an empty folder, and returns the program and its arguments.</param>
    /// <param name="isShortLived">Tunes the runtime for a test. A driver that is measured says false.</param>
    public DriverProcess(Func<string, string[]> prepare, bool isShortLived = true)
    {
        _command = prepare(_folder.Path);
        var variables = new Dictionary<string, string> { ["no_proxy"] = "*" };
        _process = new(_command[1..], variables, _command[0], isShortLived, Repository.Root, hasInput: true);
        _process.Printed += Read;
    }

    /// <summary>Shorter than the contract's usual timeout, so that a client which just waits for that fails.</summary>
    private static TimeSpan Patience => Eventually.Patience * 1.5;

    /// <summary>It uses what was prepared for this one, and so must end first.</summary>
    public DriverProcess StartAnother() => new(_ => _command);

    public void Pause() => _process.Pause();

    public void Resume() => _process.Resume();

    public ConcurrentQueue<JsonNode> EventsOf(string client) => _events.GetOrAdd(client, _ => new());

    /// <exception cref="TimeoutException">No answer has come.</exception>
    /// <exception cref="InvalidOperationException">The driver has ended, or broken the protocol.</exception>
    public Task<JsonNode> Ask(JsonObject request)
    {
        var answer = Expect(request);
        Write(request);
        return answer;
    }

    /// <summary>Sends the requests in one line, so that the driver begins them without a pause.</summary>
    public Task<JsonNode>[] AskAtOnce(JsonObject[] requests)
    {
        Task<JsonNode>[] answers = [.. requests.Select(Expect)];
        Write(new JsonArray(requests));
        return answers;
    }

    public void Dispose()
    {
        _process.Dispose();
        _folder.Dispose();
    }

    private async Task<JsonNode> Expect(JsonObject request)
    {
        var id = Interlocked.Increment(ref _lastId);
        var answer = _asked[id] = new(TaskCreationOptions.RunContinuationsAsynchronously);
        request["id"] = id;
        Task first = Task.WhenAny(answer.Task, _broken.Task);
        await first.WaitAsync(Patience).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        if (answer.Task.IsCompleted)
            return await answer.Task;
        throw _broken.Task.IsCompleted
            ? new InvalidOperationException($"the driver {await _broken.Task}. It said last:\n{LastWords()}")
            : new TimeoutException($"no answer to '{request["op"]}' within {Patience.TotalSeconds} s");
    }

    private string LastWords() => string.Join('\n', _process.Output.Split('\n').TakeLast(20));

    private void Write(JsonNode request)
    {
        try
        {
            lock (_input)
            {
                _process.Input.Write(Encoding.UTF8.GetBytes($"{request.ToJsonString()}\n"));
                _process.Input.Flush();
            }
        }
        catch (IOException)
        {
            _broken.TrySetResult("has closed its input");
        }
    }

    private void Read(string? line)
    {
        try
        {
            if (line is null)
                _broken.TrySetResult("has ended");
            else if (JsonNode.Parse(line) is not JsonObject message || !TryDeliver(message))
                _broken.TrySetResult($"has printed neither an answer nor an event: {line}");
        }
        catch (Exception error) when (error is JsonException or InvalidOperationException or FormatException)
        {
            _broken.TrySetResult($"has printed a line that cannot be read ({error.Message}): {line}");
        }
    }

    private bool TryDeliver(JsonObject message)
    {
        if ((long?)message["id"] is { } id)
            return _asked.TryRemove(id, out var answer) && answer.TrySetResult(message);
        if ((string?)message["client"] is not { } client || message["event"] is null)
            return false;
        EventsOf(client).Enqueue(message);
        return true;
    }
}
