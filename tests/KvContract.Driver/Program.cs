using System.Collections.Concurrent;
using System.Text.Json;
using KvContract.Driver;

// Stands in for an HTTP library that repeats an unanswered write behind the client's back. The table must catch that.
var isCareless = args is ["--careless"];
var json = JsonSerializerOptions.Web;
var sessions = new ConcurrentDictionary<string, Session>();

while (Console.ReadLine() is { } line)
{
    // A call begins on this thread. After a freeze, the pool would first run the timers that are overdue.
    foreach (var request in JsonSerializer.Deserialize<Request[]>(line is ['[', ..] ? line : $"[{line}]", json)!)
        _ = AnswerAsync(request);
}

async Task AnswerAsync(Request request)
{
    var answer = await ServeAsync(request);
    if (isCareless && answer.Outcome == "unknown")
        await ServeAsync(request);
    Print(answer with { Id = request.Id });
}

async Task<Answer> ServeAsync(Request request)
{
    try
    {
        if (request.Op != "open")
            return await sessions[request.Client].ServeAsync(request);
        sessions[request.Client] = new(request, Print);
        return Answer.Ok();
    }
    catch (Exception error)
    {
        return Answer.Of(error);
    }
}

void Print(object message) => Console.WriteLine(JsonSerializer.Serialize(message, json));
