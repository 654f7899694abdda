using System.Collections.Concurrent;
using KvMessages.Admin;

namespace KvHttp.Tests.Support;

/// <summary>A fake reporter: replies as the test says (null = no reply).</summary>
internal sealed class ScriptedReporter
{
    public Func<AdminRequest, object?> Answer { get; set; } = _ => null;

    /// <summary>Every request that came, in order.</summary>
    public ConcurrentQueue<AdminRequest> Requests { get; } = new();

    public Props Props => Props.CreateBy(new Producer(this));

    private sealed class Shell(ScriptedReporter reporter) : UntypedActor
    {
        protected override void OnReceive(object message)
        {
            var request = (AdminRequest)message;
            reporter.Requests.Enqueue(request);
            if (reporter.Answer(request) is { } answer)
                Sender.Tell(answer);
        }
    }

    private sealed class Producer(ScriptedReporter reporter) : IIndirectActorProducer
    {
        public Type ActorType => typeof(Shell);

        public ActorBase Produce() => new Shell(reporter);

        public void Release(ActorBase actor)
        {
        }
    }
}
