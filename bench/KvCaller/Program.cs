// Makes the calls of `bench clients` with the .NET client. Its lines are those of the contract's drivers, but a client
// has the default options, and values are given by their length. caller.mjs and caller.py do the same.

using System.Collections.Concurrent;
using System.Text.Json.Nodes;
using Akka.Kv.Client;

var clients = new ConcurrentDictionary<string, KvClient>();

while (Console.ReadLine() is { } line)
    _ = Task.Run(() => Serve(JsonNode.Parse(line)!));

async Task Serve(JsonNode request)
{
    var answer = new JsonObject { ["id"] = (long)request["id"]!, ["outcome"] = "ok" };
    try
    {
        answer["value"] = await Call((string)request["client"]!, request);
    }
    catch (Exception error)
    {
        answer["outcome"] = error is KvException ? "failed" : "crashed";
        answer["error"] = error.Message;
    }

    Console.WriteLine(answer.ToJsonString());
}

async Task<int?> Call(string client, JsonNode request)
{
    switch ((string?)request["op"])
    {
        case "open":
            clients[client] = new KvClient((string)request["url"]!);
            return null;
        case "put":
            await clients[client].PutAsync((string)request["key"]!, new byte[(int)request["bytes"]!]);
            return null;
        case "get":
            return (await clients[client].GetAsync((string)request["key"]!))?.Value.Length;
        case "close":
            clients[client].Dispose();
            return null;
        default:
            throw new NotSupportedException($"The caller does not know the op '{request["op"]}'.");
    }
}
