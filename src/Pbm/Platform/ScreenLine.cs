namespace Pbm.Platform;

/// <summary>The line of the terminal that the cursor is in.</summary>
internal static class ScreenLine
{
    /// <summary>Replaces what the line shows.</summary>
    /// <param name="cursor">The number of characters before the cursor.</param>
    /// <param name="width">The terminal's, in columns.</param>
    public static void Show(string text, int cursor, int width)
    {
        if (OperatingSystem.IsWindows())
        {
            // Its console takes escape sequences only in a mode that a killed program could not switch off again.
            Console.Write($"\r{text}");
            Console.Write($"{new string(' ', Math.Max(width - 1 - Console.CursorLeft, 0))}\r{text[..cursor]}");
        }
        else
        {
            // Erases what was there, and puts the cursor where it belongs: ECMA-48, EL and CHA.
            Console.Write($"\r{text}\u001b[K\u001b[{cursor + 1}G");
        }
    }
}
