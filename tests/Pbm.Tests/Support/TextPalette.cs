using System.CommandLine;
using System.Runtime.CompilerServices;
using KvNode.Admin.Pbm;

namespace Pbm.Tests.Support;

/// <summary>Commands whose answers are known beforehand.</summary>
internal sealed class TextPalette
{
    private readonly Operand _message = new("message", "what to say", isRequired: true, "--message", "-m", "-M");
    private readonly Option<bool> _loud = new("--loud") { Description = "in capitals", Arity = ArgumentArity.Zero };
    private int _counting;

    /// <summary>How many clients are being counted for.</summary>
    public int Counting => Volatile.Read(ref _counting);

    public Command Create()
    {
        return new Command("text", "Commands that are tried")
        {
            new NodeCommand("echo", "Says the same again", (given, _) => Task.FromResult(new Answer(
                given.GetValue(_loud) ? _message.In(given)!.ToUpperInvariant() : _message.In(given)!)))
                { _message, _loud },
            new NodeCommand("count", "Counts for ever", (_, end) => CountAsync(end)),
            new NodeCommand("fail", "Throws", (_, _) =>
                Task.FromException<Answer>(new InvalidOperationException("it broke"))),
            new NodeCommand("refuse", "Says why not", (_, _) =>
                Task.FromException<Answer>(new CommandFailedException("not today"))),
            new NodeCommand("idle", "Never answers", (_, end) =>
                new TaskCompletionSource<Answer>().Task.WaitAsync(end)),
            new NodeCommand("json", "Knows JSON itself", (_, _) => Task.FromResult(new Answer("one", "1"))),
        };
    }

    private async IAsyncEnumerable<Answer> CountAsync([EnumeratorCancellation] CancellationToken end)
    {
        Interlocked.Increment(ref _counting);
        using var timer = new PeriodicTimer(TimeSpan.FromMilliseconds(5));
        try
        {
            for (var i = 1; await timer.WaitForNextTickAsync(end); i++)
                yield return new Answer($"{i}");
        }
        finally
        {
            Interlocked.Decrement(ref _counting);
        }
    }
}
