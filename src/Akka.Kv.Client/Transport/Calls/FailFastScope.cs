namespace Akka.Kv.Client.Transport.Calls;

/// <summary>Tells a client that a read is to fail fast, through decorators that forward only plain reads.</summary>
internal sealed class FailFastScope
{
    private static readonly AsyncLocal<FailFastScope?> Flowing = new();

    private volatile bool _isOver;

    public static bool IsActive => Flowing.Value is { _isOver: false };

    public static async Task<T> RunAsync<T>(Func<Task<T>> read)
    {
        var scope = new FailFastScope();
        Flowing.Value = scope;
        try
        {
            return await read().ConfigureAwait(false);
        }
        finally
        {
            // Work that a decorator has started keeps the execution context for as long as it runs.
            scope._isOver = true;
        }
    }
}
