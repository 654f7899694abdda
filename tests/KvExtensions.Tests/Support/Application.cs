using Microsoft.Extensions.Caching.Distributed;
using Microsoft.Extensions.Time.Testing;

namespace KvExtensions.Tests.Support;

/// <summary>
/// The services of one application, with a client that can be intercepted and a clock that stands still.
/// </summary>
internal sealed class Application : IDisposable
{
    private readonly ServiceProvider _services;

    public Application(Action<KvClientOptions> client, Action<IServiceCollection> register)
    {
        var services = new ServiceCollection().AddFakeLogging().AddSingleton<TimeProvider>(Time);
        services.AddKvClient(client).AddHttpMessageHandler(Wire.NewHandler);
        register(services);
        _services = services.BuildServiceProvider();
    }

    public Interceptor Wire { get; } = new();

    public FakeTimeProvider Time { get; } = new(new DateTimeOffset(2030, 1, 1, 0, 0, 0, TimeSpan.Zero));

    public IDistributedCache Cache => Get<IDistributedCache>();

    public IEnumerable<string> Log => _services.GetFakeLogCollector().GetSnapshot().Select(line => line.Message);

    public T Get<T>()
        where T : notnull => _services.GetRequiredService<T>();

    public void Dispose() => _services.Dispose();
}
