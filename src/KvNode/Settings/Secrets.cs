using System.Data.Common;
using System.Text.RegularExpressions;

namespace KvNode.Settings;

/// <summary>Masks passwords and other secrets in values before they are logged.</summary>
internal static partial class Secrets
{
    private const string Mask = "***";

    /// <param name="path">The value's key.</param>
    public static string Masked(string path, string value)
    {
        if (value.Length == 0)
            return value;
        if (SecretKey().IsMatch(path))
            return Mask;
        if (path.EndsWith(".otlp-endpoint", StringComparison.Ordinal))
            return UserOrQuery().Replace(value, "$1" + Mask);
        value = AddressPart().Replace(value, Mask);
        // In a malformed connection string the password may contain a semicolon, so mask everything after it too.
        return IsConnectionString(value)
            ? ConnectionPart().Replace(value, "$1" + Mask)
            : ConnectionRest().Replace(value, "$1" + Mask);
    }

    private static bool IsConnectionString(string value)
    {
        try
        {
            return new DbConnectionStringBuilder { ConnectionString = value }.Count > 0;
        }
        catch (ArgumentException)
        {
            return false;
        }
    }

    [GeneratedRegex("(password|passphrase|secret|token|credential|api-key)[^.]*$", RegexOptions.IgnoreCase)]
    private static partial Regex SecretKey();

    /// <summary>The password of an address such as http://name:password@host.</summary>
    [GeneratedRegex("(?<=://[^:/@]*:).+(?=@)")]
    private static partial Regex AddressPart();

    /// <summary>Collectors also take a token as the user's name or in the query. The URL may be malformed.</summary>
    [GeneratedRegex(@"^(\w+://)?(?:.*\?.*@.*|.+(?=@))|(?<=\?).+", RegexOptions.Singleline)]
    private static partial Regex UserOrQuery();

    /// <summary>The password of a connection string; inside quotes, a doubled quote is an escape.</summary>
    [GeneratedRegex(
        """((?:password|pwd|psw)\s*=\s*)('(?:[^']|'')*'|"(?:[^"]|"")*"|[^;]*)""", RegexOptions.IgnoreCase)]
    private static partial Regex ConnectionPart();

    [GeneratedRegex(@"((?:password|pwd|psw)\s*=\s*).*", RegexOptions.IgnoreCase | RegexOptions.Singleline)]
    private static partial Regex ConnectionRest();
}
