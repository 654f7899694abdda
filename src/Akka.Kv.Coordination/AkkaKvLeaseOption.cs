using System.Globalization;
using Akka.Actor.Setup;
using Akka.Configuration;
using Akka.Hosting;
using Akka.Hosting.Coordination;

namespace Akka.Kv.Coordination;

/// <summary>
/// The lease's settings for Akka.Hosting. Pass them to <c>WithKvLease</c>, and set them as the
/// <c>LeaseImplementation</c> of a singleton, a shard region or the split-brain resolver.
/// </summary>
/// <remarks>What is not set here comes from HOCON, or has its default.</remarks>
public sealed class AkkaKvLeaseOption : LeaseOptionBase
{
    /// <summary>The URLs of the store's nodes.</summary>
    public IList<string> Nodes { get; set; } = [];

    /// <summary>For a secured ring: an API key that may write under the prefix.</summary>
    public string? ApiKey { get; set; }

    /// <summary>A PEM file with the only CAs to trust. By default, the machine's.</summary>
    public string? CertificateAuthorityFile { get; set; }

    /// <summary>Whether to go on when the URLs lead to a new ring, which may be empty. False by default.</summary>
    public bool? FollowNewRing { get; set; }

    /// <summary>What a lease's key has before its name. <c>akka/leases/</c> by default.</summary>
    public string? Prefix { get; set; }

    /// <summary>How long the key outlives its last renewal. 120 s by default.</summary>
    public TimeSpan? HeartbeatTimeout { get; set; }

    /// <summary>The time between renewals. 12 s by default.</summary>
    public TimeSpan? HeartbeatInterval { get; set; }

    /// <summary>How long before the key could expire its holder is told. By default a fifth of the timeout.</summary>
    public TimeSpan? SafetyMargin { get; set; }

    /// <summary>How long acquiring and releasing may take. 5 s by default.</summary>
    public TimeSpan? LeaseOperationTimeout { get; set; }

    /// <inheritdoc cref="AkkaKvLease.ConfigPath"/>
    public override string ConfigPath => AkkaKvLease.ConfigPath;

    /// <summary>The type <see cref="AkkaKvLease"/>.</summary>
    public override Type Class => typeof(AkkaKvLease);

    /// <summary>Adds these settings over the builder's HOCON, and the lease's defaults beneath it.</summary>
    /// <exception cref="ConfigurationException">HOCON cannot express a setting.</exception>
    public override void Apply(AkkaConfigurationBuilder builder, Setup? setup = null)
    {
        ArgumentNullException.ThrowIfNull(builder);
        ArgumentNullException.ThrowIfNull(Nodes);
        foreach (var node in Nodes)
            ArgumentNullException.ThrowIfNull(node, nameof(Nodes));
        var lines = Line("nodes", Nodes.Count == 0 ? null : string.Join(',', Nodes).Trim())
            + Line("api-key", ApiKey?.Trim())
            + Line("certificate-authority-file", CertificateAuthorityFile)
            + Line("follow-new-ring", FollowNewRing is { } follows ? follows ? "on" : "off" : null)
            + Line("prefix", Prefix)
            + Line("heartbeat-timeout", HeartbeatTimeout)
            + Line("heartbeat-interval", HeartbeatInterval)
            + Line("safety-margin", SafetyMargin)
            + Line("lease-operation-timeout", LeaseOperationTimeout);
        if (lines.Length > 0)
            builder.AddHocon($"{ConfigPath} {{\n{lines}}}", HoconAddMode.Prepend);
        builder.AddHocon(AkkaKvLease.DefaultConfig, HoconAddMode.Append);
    }

    private static string Line(string key, TimeSpan? time) => time < TimeSpan.Zero
        ? throw new ConfigurationException($"The lease's {key} is {time}, but must not be negative.")
        : Line(key, time?.TotalMilliseconds.ToString("0.####'ms'", CultureInfo.InvariantCulture));

    /// <summary>Always in quotes, which Akka.Hosting's <c>ToHocon</c> leaves out for some texts.</summary>
    private static string Line(string key, string? text) => text switch
    {
        null => "",
        "null" => throw new ConfigurationException(
            $"The lease's {key} is the text 'null', which Akka reads as no value. Choose another."),
        _ when text != text.Trim() => throw new ConfigurationException(
            $"The lease's {key} '{text}' begins or ends with white space, which Akka would drop. Remove it."),
        _ => $"{key} = \"{string.Concat(text.Select(Escape))}\"\n",
    };

    private static string Escape(char letter) => letter is < ' ' or '"' or '\\' ? $"\\u{(int)letter:x4}" : $"{letter}";
}
