using System.Reflection;

namespace KvExtensions.Tests.Support;

/// <summary>An application's own <see cref="IKvClient"/>, whose calls a function answers.</summary>
public class StandIn : DispatchProxy
{
    private Func<MethodInfo, object?[], object?>? _answer;

    public static IKvClient For(Func<MethodInfo, object?[], object?> answer)
    {
        var client = Create<IKvClient, StandIn>();
        ((StandIn)client)._answer = answer;
        return client;
    }

    /// <param name="called">Gets the name of each method before the call is passed on.</param>
    public static IKvClient Before(IKvClient inner, Action<string> called) => For((method, arguments) =>
    {
        called(method.Name);
        return method.Invoke(inner, BindingFlags.DoNotWrapExceptions, null, arguments, null);
    });

    protected override object? Invoke(MethodInfo? targetMethod, object?[]? args) => _answer!(targetMethod!, args!);
}
