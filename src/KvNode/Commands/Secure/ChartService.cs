using System.Text.RegularExpressions;

namespace KvNode.Commands.Secure;

/// <summary>The Service of an installation of the Helm chart, from which all its DNS names follow.</summary>
internal sealed partial record ChartService(string Name, string Namespace, string ClusterDomain)
{
    /// <summary>The headless Service. Each pod has its own name below it.</summary>
    public string Nodes => $"{Name}-nodes.{Namespace}.svc.{ClusterDomain}";

    /// <summary>The pods, and each name by which a client in the cluster finds the Service.</summary>
    public string[] OtherNames =>
    [
        $"*.{Nodes}", Name, $"{Name}.{Namespace}", $"{Name}.{Namespace}.svc", $"{Name}.{Namespace}.svc.{ClusterDomain}",
    ];

    /// <exception cref="SettingsException">The chart cannot have a Service of that name.</exception>
    public static ChartService Parse(string text) =>
        Form().Match(HostName.Parse(text)) is { Success: true, Groups: var parts }
            ? new(parts[1].Value, parts[2].Value, parts[3].Success ? parts[3].Value : "cluster.local")
            : throw new SettingsException($"--chart {text}: must be NAME.NAMESPACE or NAME.NAMESPACE.svc.DOMAIN in "
                + "lower case, where NAME begins with a letter and has at most 52 characters");

    [GeneratedRegex(@"\A([a-z][a-z0-9-]{0,51})\.([a-z0-9-]+)(?:\.svc(?:\.([a-z0-9.-]+))?)?\z")]
    private static partial Regex Form();
}
