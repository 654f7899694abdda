namespace Akka.Kv.Extensions;

/// <summary>How the configuration provider deals with failures.</summary>
public sealed class KvConfigurationOptions
{
    /// <summary>Whether the application starts without these settings if they cannot be loaded.</summary>
    /// <remarks>The provider then keeps trying. A prefix without keys is never an error.</remarks>
    public bool Optional { get; set; }

    /// <summary>The pause before a watch that failed or was refused starts again. The default is 5 seconds.</summary>
    public TimeSpan RetryInterval { get; set; } = TimeSpan.FromSeconds(5);

    /// <summary>Gets each error that the provider carries on after. What it throws goes to standard error.</summary>
    /// <remarks>The default writes to standard error, since configuration is built before logging.</remarks>
    public Action<KvConfigurationException> OnError { get; set; } = error => Console.Error.WriteLine(error.Message);

    /// <summary>The clock for <see cref="RetryInterval"/>, and for the expiry of keys that the ring has lost.</summary>
    public TimeProvider TimeProvider { get; set; } = TimeProvider.System;
}
