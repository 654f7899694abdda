using System.Reflection;
using System.Text.Json;

namespace Simulator.Xunit;

/// <summary>The program that runs the tests with a <see cref="SimulatedFactAttribute"/>.</summary>
public static class TestHost
{
    /// <summary>The argument that asks for it.</summary>
    public const string Command = "serve-tests";

    /// <summary>Runs the tests that standard input names, and writes for each null or why it has failed.</summary>
    public static void Serve()
    {
        HostProcess.Prepare();
        var answers = Console.Out;
        Console.SetOut(TextWriter.Null);
        while (Console.In.ReadLine()?.Split(' ') is [var type, var method])
        {
            answers.WriteLine(JsonSerializer.Serialize(Run(Assembly.GetEntryAssembly()!.GetType(type)!, method)));
            answers.Flush();
        }
    }

    private static string? Run(Type type, string method)
    {
        List<string?> failures = [FailureOf(type, method), .. UnexpectedErrors.Take()];
        return failures is [null] ? null : string.Join('\n', failures).Trim();
    }

    private static string? FailureOf(Type type, string method)
    {
        try
        {
            var test = Activator.CreateInstance(type);
            // Also after a failure: the next test makes a world of its own.
            using var end = test as IDisposable;
            type.GetMethod(method)!.Invoke(test, BindingFlags.DoNotWrapExceptions, null, null, null);
            return null;
        }
        catch (Exception e)
        {
            return e.ToString();
        }
    }
}
