using Akka.Configuration;
using Akka.Dispatch;
using KvNode.Hosting;

namespace KvNode.Requests;

/// <summary>Configurations of released versions name it. It runs actors on the thread pool.</summary>
internal sealed class InlineExecutor(Config config, IDispatcherPrerequisites prerequisites)
    : LastInLineExecutor(config, prerequisites);
