using System.Text;
using Microsoft.Extensions.Configuration;

namespace Akka.Kv.Client;

/// <summary>The name of a connection string, and the spelling that Aspire gives it for a variable.</summary>
internal sealed class ConnectionName(string name)
{
    private readonly string _portable = PortableFormOf(name);

    /// <summary>A clause for the message when <see cref="FindIn"/> finds nothing.</summary>
    public string IsNotSet => _portable == name
        ? $"ConnectionStrings:{name} is not set"
        : $"ConnectionStrings:{name} is not set, nor is ConnectionStrings:{_portable}";

    public string? FindIn(IConfiguration? configuration) => new[] { name, _portable }
        .Select(spelling => configuration?.GetConnectionString(spelling))
        .FirstOrDefault(text => !string.IsNullOrEmpty(text));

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
