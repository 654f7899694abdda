using System.Reflection;
using Xunit.Sdk;

namespace KvTesting.Processes;

/// <summary>Runs a theory with each of the <see cref="Journals"/> as its first argument.</summary>
/// <param name="more">Its other arguments.</param>
[AttributeUsage(AttributeTargets.Method, AllowMultiple = true)]
public sealed class EachJournalAttribute(params object[] more) : DataAttribute
{
    public IReadOnlyList<object> More { get; } = more;

    public override IEnumerable<object[]> GetData(MethodInfo testMethod) =>
        [[Journals.Sqlite, .. More], [Journals.Segments, .. More]];
}
