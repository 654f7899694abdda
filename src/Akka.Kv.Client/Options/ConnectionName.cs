using System.Text;
using Microsoft.Extensions.Configuration;

namespace Akka.Kv.Client;

/// <summary>The name of a connection string, and the spelling that Aspire gives it for a variable.</summary>
internal sealed class ConnectionName(string name)
{
    private readonly string _portable = PortableFormOf(name);

    /// <summary>A clause for the message when <see cref="TryRead"/> finds nothing.</summary>
    public string IsNotSet => _portable == name
        ? $"ConnectionStrings:{name} is not set"
        : $"ConnectionStrings:{name} is not set, nor is ConnectionStrings:{_portable}";

    /// <summary>Takes the connection string, and the property by which an AppHost lets its ring be replaced.</summary>
    /// <returns>False if there is no such connection string.</returns>
    /// <exception cref="ArgumentException">It is malformed.</exception>
    public bool TryRead(IConfiguration? configuration, KvClientOptions options)
    {
        var text = new[] { name, _portable }
            .Select(spelling => configuration?.GetConnectionString(spelling))
            .FirstOrDefault(found => !string.IsNullOrEmpty(found));
        if (configuration is null || text is null)
            return false;
        options.WithConnectionString(text);
        options.SuggestFollowing(configuration.GetValue<bool?>($"{_portable}_{nameof(options.FollowNewRing)}"));
        return true;
    }

    /// <summary>A variable cannot begin with a digit, and two underscores in one would begin a section.</summary>
    private static string PortableFormOf(string name)
    {
        var portable = new StringBuilder(name is [>= '0' and <= '9', ..] ? "_" : "");
        foreach (var letter in name)
        {
            if (char.IsAsciiLetterOrDigit(letter))
                portable.Append(letter);
            else if (portable is not [.., '_'])
                portable.Append('_');
        }

        return portable.ToString();
    }
}
