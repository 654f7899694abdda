using System.Reflection;
using System.Runtime.CompilerServices;
using KvCommands.Data;
using KvHttp.Settings;
using KvNode.Commands;
using KvNode.Hosting;

namespace KvNode.Tests.Settings;

/// <summary>
/// A default is written in reference.conf. Two places repeat some: released records, which a program may construct
/// without any configuration, and the command line, which starts faster if it parses none.
/// </summary>
public sealed class DefaultsTests
{
    private static readonly NodeSettings Reference = NodeSettings.Read(ConfigLayers.Reference);

    /// <summary>Released as 0, which turns the feature off or picks a free port.</summary>
    private static readonly string[] ZeroUnlessSet =
    [
        "HttpSettings.Port", "StorageSettings.BackgroundNice", "StorageSettings.EntryCache",
        "StorageSettings.GroupDelay", "StorageSettings.MinFreeSpace", "StorageSettings.VersionCache",
    ];

    /// <summary>Computed from the machine or from other keys.</summary>
    private static readonly string[] Derived =
        ["NodeSettings.Memory", "PbmSettings.Names", "StorageSettings.AdmittedBytes", "StorageSettings.ChangeLog"];

    [Fact]
    public void Released_records_have_the_defaults_of_the_reference()
    {
        var records = PublicRecordsIn(Reference).Concat(PublicRecordsIn(HttpStartup.Configured(Reference)));

        var differences = records.SelectMany(DifferencesFromNew);

        Assert.Equal(ZeroUnlessSet, differences.Except(Derived).Order());
    }

    [Fact]
    public void A_secured_listener_is_by_default_as_strict_as_the_reference()
    {
        var secure = new SecureSettings(Access: null!);

        Assert.Equal((Reference.Access.Plain, Reference.Access.Enforce), (secure.Plain, secure.Enforce));
    }

    [Theory]
    [InlineData("--host", "kv.node.host")]
    [InlineData("--data", "kv.node.data")]
    [InlineData("--remote-port", "kv.node.remote-port")]
    [InlineData("--http-port", "kv.http.port")]
    [InlineData("--https-port", "kv.http.https-port")]
    [InlineData("--pbm-port", "petabridge.cmd.port")]
    public void The_help_names_the_default_of_the_reference(string flag, string key)
    {
        var run = CommandLine.Create().Subcommands.Single(command => command.Name == "run");

        Assert.EndsWith(
            $"[default: {ConfigLayers.Reference.GetString(key)}]",
            run.Options.Single(option => option.Name == flag).Description);
    }

    [Fact]
    public void Commands_look_for_a_node_where_it_listens_by_default() =>
        Assert.Equal(RingOptions.DefaultUrl, $"http://{Reference.Http.Host}:{Reference.Http.Port}");

    [Fact]
    public void Commands_allow_keys_as_long_as_a_node_does() =>
        Assert.Equal(KvMessages.Key.MaxBytes, Operands.MaxKeySize);

    private static IEnumerable<object> PublicRecordsIn(object record) => PropertiesOf(record)
        .Where(property => property.PropertyType is { IsPublic: true } type
            && type.Name.EndsWith("Settings", StringComparison.Ordinal))
        .Select(property => property.GetValue(record))
        .OfType<object>()
        .SelectMany(PublicRecordsIn)
        .Prepend(record);

    /// <summary>The optional properties that differ in a record built from its constructor's arguments alone.</summary>
    private static IEnumerable<string> DifferencesFromNew(object configured)
    {
        var type = configured.GetType();
        var constructor = type.GetConstructors().Single();
        var arguments = constructor.GetParameters().Select(parameter => parameter.HasDefaultValue
            ? parameter.DefaultValue
            : type.GetProperty(parameter.Name!)!.GetValue(configured));
        var fresh = constructor.Invoke([.. arguments]);
        return
            from property in PropertiesOf(configured)
            where !property.IsDefined(typeof(RequiredMemberAttribute))
            where !AreEqual(property.GetValue(configured), property.GetValue(fresh))
            select $"{type.Name}.{property.Name}";
    }

    private static IEnumerable<PropertyInfo> PropertiesOf(object record) => record.GetType()
        .GetProperties(BindingFlags.Instance | BindingFlags.Public | BindingFlags.NonPublic)
        .Where(property => property.SetMethod is { IsPrivate: false });

    private static bool AreEqual(object? left, object? right) =>
        left is IEnumerable<string> texts && right is IEnumerable<string> others
            ? texts.SequenceEqual(others)
            : Equals(left, right);
}
