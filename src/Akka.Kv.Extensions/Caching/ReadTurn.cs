namespace Akka.Kv.Extensions.Caching;

/// <summary>A read's place in the <see cref="KeyOrder"/>. Later writes wait until it is disposed of.</summary>
/// <param name="Earlier">Ends with the write before the read, and gives its error; null if there is none.</param>
/// <param name="Source">That write, if the read takes its value instead of asking the store.</param>
internal readonly record struct ReadTurn(Task<Exception?>? Earlier, QueuedWrite? Source, Action? End) : IDisposable
{
    public void Dispose() => End?.Invoke();
}
