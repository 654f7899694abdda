using System.Text.RegularExpressions;
using Xunit.Abstractions;
using Xunit.Sdk;

namespace KvTesting.Errors;

/// <summary>
/// Adds the unexpected <see cref="NodeErrors"/> to the results of one test collection, whose tests run one at a time.
/// xUnit reports a test after it has disposed of its class, so the errors of a node's stop count too.
/// </summary>
internal sealed partial class ErrorBus : IMessageBus
{
    private readonly NodeErrors _errors = NodeErrors.Begin();
    private readonly IMessageBus _results;

    public ErrorBus(IMessageBus results)
    {
        _results = results;
        TaskScheduler.UnobservedTaskException += OnUnobserved;
    }

    public bool QueueMessage(IMessageSinkMessage message)
    {
        if (message is ITestCollectionFinished end && _errors.TakeUnexpected() is { } late)
        {
            _results.QueueMessage(
                new TestCollectionCleanupFailure(end.TestCases, end.TestCollection, new XunitException(late)));
        }

        return _results.QueueMessage(message is ITestResultMessage result ? WithErrors(result) : message);
    }

    public void Dispose() => TaskScheduler.UnobservedTaskException -= OnUnobserved;

    private IMessageSinkMessage WithErrors(ITestResultMessage result) => (result, _errors.TakeUnexpected()) switch
    {
        (_, null) => result,
        (ITestFailed failed, var errors) => new TestFailed(
            failed.Test, failed.ExecutionTime, failed.Output, failed.ExceptionTypes,
            [$"{failed.Messages[0]}\n{errors}", .. failed.Messages.Skip(1)], failed.StackTraces,
            failed.ExceptionParentIndices),
        (_, var errors) => new TestFailed(result.Test, result.ExecutionTime, result.Output, new XunitException(errors)),
    };

    /// <summary>The finalizer cannot tell whose node dropped the task, so all running collections get it.</summary>
    private void OnUnobserved(object? sender, UnobservedTaskExceptionEventArgs unobserved)
    {
        var failures = unobserved.Exception.InnerExceptions;
        foreach (var failure in failures.Where(e => EndsInNode().IsMatch($"{e.StackTrace}")))
            _errors.Add(0, $"A task of a node in this process failed, and nobody awaited it: {failure}");
    }

    /// <summary>The last frame is the method whose task was dropped.</summary>
    [GeneratedRegex(@"   at (KvNode|KvHttp)\.(?!Tests\.|MultiNode\.).*$")]
    private static partial Regex EndsInNode();
}
