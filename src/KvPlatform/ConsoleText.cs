namespace KvPlatform;

/// <summary>
/// Makes the standard streams carry UTF-8 on Windows too. Its console reads bytes in a code page, which all its
/// programs share and which a killed one could not restore, so the console gets UTF-16 instead.
/// </summary>
internal static class ConsoleText
{
    private static readonly UTF8Encoding Utf8 = new(encoderShouldEmitUTF8Identifier: false);

    /// <summary>Call this before the first use of <see cref="Console"/>.</summary>
    public static void Prepare()
    {
        if (!OperatingSystem.IsWindows())
            return;
        // For this encoding alone, .NET leaves the code page as it is and calls the console's wide functions.
        Console.OutputEncoding = Encoding.Unicode;
        Console.SetOut(WriterOn(OpenOutput()));
        Console.SetError(WriterOn(OpenError()));
        if (Console.IsInputRedirected)
            Console.SetIn(new StreamReader(Console.OpenStandardInput(), Utf8));
        else
            Console.InputEncoding = Encoding.Unicode;
    }

    /// <summary>A pipe or file gets the bytes as they are; a console shows them as UTF-8.</summary>
    public static Stream OpenOutput() => Adapt(Console.OpenStandardOutput(), Console.IsOutputRedirected);

    /// <inheritdoc cref="OpenOutput"/>
    public static Stream OpenError() => Adapt(Console.OpenStandardError(), Console.IsErrorRedirected);

    /// <summary>Takes UTF-8, even if a write ends inside a character, and passes it on as UTF-16.</summary>
    public static Stream Widen(Stream console) => Encoding.CreateTranscodingStream(console, Encoding.Unicode, Utf8);

    private static Stream Adapt(Stream stream, bool isRedirected) =>
        OperatingSystem.IsWindows() && !isRedirected ? Widen(stream) : stream;

    /// <summary>Scripts get the same line ends on every system.</summary>
    private static StreamWriter WriterOn(Stream stream) => new(stream, Utf8) { AutoFlush = true, NewLine = "\n" };
}
