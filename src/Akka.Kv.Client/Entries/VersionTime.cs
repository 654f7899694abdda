namespace Akka.Kv.Client;

/// <summary>Reads the time in a node's version. Akka.Kv.Extensions links this file.</summary>
internal static class VersionTime
{
    private const int Shift = 20;

    /// <returns>Unix milliseconds.</returns>
    public static long Of(KvVersion version) => (long)(version.Value >> Shift);
}
