using System.Data.Common;
using System.Text.RegularExpressions;
using Npgsql;

namespace KvNode.Hosting;

/// <summary>Explains why Npgsql refuses a connection string. Its own message may quote a part of a password.</summary>
internal static partial class ConnectionFault
{
    private const string Malformed =
        "is not a valid Npgsql connection string (name=value;name=value). Quote any value that contains a semicolon "
        + "or a quote, as in Password='a;b'";

    /// <summary>Keywords of earlier versions of Npgsql, which are therefore no secret.</summary>
    private static readonly string[] Retired = ["multiplexing", "write coalescing buffer threshold bytes"];

    /// <returns>Null if it is valid; otherwise what follows the setting's name in a message.</returns>
    public static string? In(string text)
    {
        try
        {
            var known = new NpgsqlConnectionStringBuilder();
            var keywords = new DbConnectionStringBuilder { ConnectionString = text }.Keys.Cast<string>();
            if (keywords.FirstOrDefault(keyword => !known.ContainsKey(keyword)) is { } unknown)
                return OfUnknown(unknown, text);
            return new NpgsqlConnectionStringBuilder(text).Count > 0 ? null : Malformed;
        }
        catch (Exception e) when (e is ArgumentException or FormatException or NotSupportedException)
        {
            return Malformed;
        }
    }

    private static string OfUnknown(string keyword, string text)
    {
        // A URL, or a password that lacks its equals sign, is taken for a keyword too.
        if (!Words().IsMatch(keyword))
            return Malformed;
        var mayBeSecret = !Retired.Contains(keyword) && AfterUnquotedPassword().Matches(text)
            .Any(next => next.Groups["next"].Value.Trim().Equals(keyword, StringComparison.OrdinalIgnoreCase));
        return mayBeSecret
            ? "has an unknown keyword right after the password. Remove or correct that keyword. If it is a part of "
                + "the password, quote the password, as in Password='a;b'"
            : $"has the keyword '{keyword}', which Npgsql does not know. Remove or correct it";
    }

    [GeneratedRegex("^(?!(password|pwd|psw) )[a-z _-]{1,50}$")]
    private static partial Regex Words();

    [GeneratedRegex("""(password|pwd|psw)\s*=(?!\s*['"])(?=[^;]*;[;\s]*(?<next>[^;=]+)=)""", RegexOptions.IgnoreCase)]
    private static partial Regex AfterUnquotedPassword();
}
