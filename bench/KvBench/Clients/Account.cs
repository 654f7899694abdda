using System.Text;

namespace KvBench.Clients;

/// <summary>A key whose value is a number in decimal text.</summary>
/// <param name="Version">As it was read: our tag, or etcd's <c>mod_revision</c>.</param>
internal sealed record Account(string Key, long Balance, long Version = 0)
{
    public Put ToPut() => new(Key, Encoding.ASCII.GetBytes($"{Balance}"));
}
