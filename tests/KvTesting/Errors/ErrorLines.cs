using System.Globalization;
using System.Text.RegularExpressions;
using KvTesting.Platform;

namespace KvTesting;

/// <summary>Finds the <see cref="NodeErrors"/> in a process's output, also where <c>local</c> relays it.</summary>
public sealed partial class ErrorLines
{
    private readonly NodeErrors? _errors = NodeErrors.Current;
    private bool _isInError;

    public void Read(string? line)
    {
        if (line is null)
            return;
        if (Error().Match(line) is { Success: true } error)
        {
            _errors?.Add(error.Groups["id"] is { Success: true } id ? IdOf(id) : 0, line);
            _isInError = true;
        }
        else if (_isInError && !Timestamp().IsMatch(line))
        {
            _errors?.Continue(line);
        }
        else
        {
            _isInError = false;
        }
    }

    /// <summary>A crash in native code prints nothing.</summary>
    internal void Ended(string command, int exitCode)
    {
        if (ProcessControl.IsCrash(exitCode))
            _errors?.Add(0, $"{command} crashed with exit code {exitCode}");
    }

    private static int IdOf(Group digits) => int.Parse(digits.Value, CultureInfo.InvariantCulture);

    [GeneratedRegex(
        @"\dZ error   [^\[:]*(\[(?<id>\d+)\])?: |""EventId"":(?<id>\d+),""LogLevel"":""(Error|Critical)"""
        + @"|Unhandled exception[.:] ")]
    private static partial Regex Error();

    [GeneratedRegex(@"T\d\d:\d\d:\d\d\.\d{3}Z")]
    private static partial Regex Timestamp();
}
