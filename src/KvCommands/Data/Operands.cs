using System.CommandLine.Parsing;

namespace KvCommands.Data;

/// <summary>Checks that the keys and values on a command line are what the user meant.</summary>
internal static class Operands
{
    /// <summary>The ring's limit, in bytes of UTF-8.</summary>
    public const int MaxKeySize = 1024;

    /// <summary>The arguments that may have U+FFFD, unless their command finds that they would be stored.</summary>
    private static readonly string[] MayBeStoredAlready = ["key", "--key", "--after", "value", "command"];

    public static Argument<string> Key() =>
        new("key") { Description = "the key; if it begins with '-', put -- before it, after all options" };

    /// <exception cref="CommandFailure">It cannot be a key.</exception>
    public static string CheckKey(string key) =>
        key.Length > 0 ? CheckLength(key, "The key") : throw CommandFailure.Usage("The key is empty.");

    /// <summary>
    /// Checks an argument that would be newly stored. The runtime has put U+FFFD in place of bytes that are not UTF-8,
    /// which would make two keys one, or damage a value. A stored key may have that character all the same.
    /// </summary>
    /// <exception cref="CommandFailure">It has that character.</exception>
    public static void CheckNew(string? text, string what, string advice = "Convert it to UTF-8.")
    {
        if (text?.Contains('\uFFFD') == true)
        {
            throw CommandFailure.Usage(
                $"{what} is not UTF-8, or contains U+FFFD, which stands for such bytes. {advice}");
        }
    }

    /// <summary>For a command that succeeds on an absent key, and so would hide that the key was damaged.</summary>
    /// <exception cref="CommandFailure">The key has U+FFFD, and no value.</exception>
    public static async Task CheckUnlessStoredAsync(KvClient client, string key)
    {
        if (key.Contains('\uFFFD') && await client.GetAsync(key) is null)
            CheckNew(key, "The key");
    }

    /// <exception cref="CommandFailure">It is longer than any key.</exception>
    public static string CheckLength(string text, string what) =>
        Encoding.UTF8.GetByteCount(text) is var size and > MaxKeySize
            ? throw CommandFailure.Usage($"{what} has {size} bytes of UTF-8; the limit is {MaxKeySize}.")
            : text;

    /// <exception cref="CommandFailure">It is empty, or longer than any key.</exception>
    public static string CheckDelimiter(string delimiter) => delimiter.Length > 0
        ? CheckLength(delimiter, "--delimiter")
        : throw CommandFailure.Usage("--delimiter is empty. Give the text that ends a folder's name, such as /.");

    /// <returns>Null if none is given.</returns>
    /// <exception cref="CommandFailure">It is no count.</exception>
    public static long? Limit(string? text)
    {
        if (text is null)
            return null;
        return long.TryParse(text, CultureInfo.InvariantCulture, out var limit) && limit > 0
            ? limit
            : throw CommandFailure.Usage($"--limit is '{text}', but must be a whole number of at least 1.");
    }

    /// <param name="allowsDash">A lone "-" names a standard stream.</param>
    /// <exception cref="CommandFailure">An argument is a mistyped option, or was damaged on its way.</exception>
    public static void Check(ParseResult parsed, bool allowsDash = false)
    {
        // The parser takes an unknown option for an argument: `put k --if-absnt` would store that text.
        var operands = parsed.CommandResult.Children.OfType<ArgumentResult>().SelectMany(result => result.Tokens)
            .ToHashSet(ReferenceEqualityComparer.Instance);
        var stray = parsed.Tokens.TakeWhile(token => token.Type != TokenType.DoubleDash)
            .Where(token => !allowsDash || token.Value != "-")
            .FirstOrDefault(token => operands.Contains(token) && LooksLikeOption(token.Value));
        if (stray is not null)
        {
            throw CommandFailure.Usage(
                $"'{stray.Value}' is not an option of {parsed.CommandResult.Command.Name}. "
                + "If it is a key or a value, put -- before it, after all options.");
        }

        // A damaged path would name another file, and a damaged prefix would make an empty backup.
        foreach (var (name, tokens) in parsed.CommandResult.Children.Select(NameAndTokensOf))
        {
            foreach (var token in MayBeStoredAlready.Contains(name) ? [] : tokens)
                CheckNew(token.Value, "An argument");
        }
    }

    private static (string Name, IReadOnlyList<Token> Tokens) NameAndTokensOf(SymbolResult given) =>
        ((given as ArgumentResult)?.Argument.Name ?? (given as OptionResult)?.Option.Name ?? "", given.Tokens);

    private static bool LooksLikeOption(string text) =>
        text.StartsWith('-') && !decimal.TryParse(text, NumberStyles.Float, CultureInfo.InvariantCulture, out _);
}
