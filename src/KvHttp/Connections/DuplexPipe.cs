using System.IO.Pipelines;

namespace KvHttp.Connections;

internal sealed record DuplexPipe(PipeReader Input, PipeWriter Output) : IDuplexPipe;
