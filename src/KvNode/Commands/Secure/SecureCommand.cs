using System.CommandLine;
using System.Security.Cryptography;
using KvCommands.Data;
using KvPlatform;

namespace KvNode.Commands.Secure;

/// <summary>
/// <c>akka-kv secure</c> and its options. Standard output gets only a new key or a list, so that scripts can read it.
/// </summary>
internal static class SecureCommand
{
    public const string Name = "secure";

    private static readonly Option<string> Out = Folder("--out", "where to put the files");
    private static readonly Option<string> Dir = Folder("--dir", "the folder made by 'secure init'");

    private static readonly Option<string[]> Names = new("--name")
    {
        Description = "additional DNS name, wildcard or address for each certificate; repeatable",
    };

    private static readonly Option<int> Days = new("--days")
    {
        Description = "lifetime of each host's certificate",
        DefaultValueFactory = _ => HostCommands.DefaultDays,
    };

    private static DateTimeOffset Now => TimeProvider.System.GetUtcNow();

    public static Command Create() => new(Name, "Manages the certificates and API keys for --secure")
    {
        Init(),
        Host(),
        new Command("key", "Manages API keys") { AddKey(), RemoveKey(), ListKeys() },
        new Command("ca", "Replaces the CA: 'ca rotate', then 'host --all', then 'ca retire'")
        {
            new Command("rotate", "Adds a new CA, which signs from now on") { Dir }
                .Running(parsed => Authority(parsed).RotateAsync()),
            new Command("retire", "Stops trusting all CAs but the newest") { Dir }
                .Running(parsed => Authority(parsed).RetireAsync()),
        },
    };

    private static Command Init()
    {
        var hosts = new Option<string[]>("--hosts")
        {
            Description = "the --host of each node",
            HelpName = "host,...",
        };
        var chart = new Option<string?>("--chart")
        {
            Description = "instead of --hosts: the Helm chart's Service; also saves keys for monitoring and snapshots",
            HelpName = "NAME.NAMESPACE",
        };
        return new Command("init", "Creates a CA and a folder for each host, and prints an admin API key")
        {
            Out, hosts, chart, Names, Days,
        }.Running(async parsed => Print(parsed, (parsed.GetValue(chart), Split(parsed.GetValue(hosts))) switch
        {
            (null, [_, ..] named) => await Hosts(parsed, Out).InitAsync(named),
            ({ } service, []) => await InitChartAsync(parsed, ChartService.Parse(service)),
            _ => throw new SettingsException("pass --hosts or --chart, but not both"),
        }));
    }

    private static Task<string> InitChartAsync(ParseResult parsed, ChartService service) =>
        Hosts(parsed, Out, service.OtherNames).InitChartAsync(service);

    private static Command Host()
    {
        var hosts = new Argument<string[]>("host") { Description = "the --host of a node" };
        var all = new Option<bool>("--all") { Description = "renew every host that has a folder" };
        return new Command("host", "Adds a host, or renews its certificate and keeps its names")
        {
            hosts, all, Dir, Names, Days,
        }.Running(parsed => Hosts(parsed, Dir).IssueAsync((parsed.GetValue(all), Split(parsed.GetValue(hosts))) switch
        {
            (true, []) => null,
            (false, [_, ..] named) => named,
            _ => throw new SettingsException("name a host or pass --all, but not both"),
        }));
    }

    private static Command AddKey()
    {
        var name = new Argument<string>("name") { Description = "a name for the key, such as its application's" };
        var (read, write) = (Prefixes("--read", "read"), Prefixes("--write", "read and write"));
        var readAll = new Option<bool>("--read-all") { Description = "may read all entries" };
        var writeAll = new Option<bool>("--write-all") { Description = "may read and write all entries" };
        var monitor = new Option<bool>("--monitor") { Description = "may read metrics and status" };
        var admin = new Option<bool>("--admin") { Description = "may do everything" };
        var expires = Duration.Option(
            "--expires", "lifetime of the key, such as 90d; without it, the key never expires", Duration.LongestTtl);
        return new Command("add", "Creates an API key and prints it once")
        {
            name, Dir, read, write, readAll, writeAll, monitor, admin, expires,
        }.Running(async parsed =>
        {
            var roles = new KeyRoles(
                PrefixesIn(parsed, read, readAll), PrefixesIn(parsed, write, writeAll), parsed.GetValue(monitor),
                parsed.GetValue(admin));
            Print(parsed, await Keys(parsed).AddAsync(parsed.GetRequiredValue(name), roles, parsed.GetValue(expires)));
        });
    }

    private static Command RemoveKey()
    {
        var name = new Argument<string>("name") { Description = "as shown by 'secure key list'" };
        return new Command("remove", "Revokes an API key") { name, Dir }
            .Running(parsed => Keys(parsed).RemoveAsync(parsed.GetRequiredValue(name)));
    }

    private static Command ListKeys() => new Command("list", "Lists the API keys with their roles and expiry") { Dir }
        .Running(parsed =>
        {
            foreach (var line in Keys(parsed).List())
                Print(parsed, line);
            return Task.CompletedTask;
        });

    private static Command Running(this Command command, Func<ParseResult, Task> action)
    {
        command.SetAction(async parsed =>
        {
            try
            {
                await action(parsed);
                return ExitCode.CleanStop;
            }
            catch (Exception e) when (e is SettingsException or IOException or UnauthorizedAccessException)
            {
                await Notes(parsed).WriteLineAsync(e.Message);
                return e is SettingsException ? ExitCode.BadUsage : ExitCode.Failure;
            }
            catch (CryptographicException e)
            {
                await Notes(parsed).WriteLineAsync(
                    $"This system's cryptography has failed ({e.Message}). Run the command on another machine.");
                return ExitCode.Failure;
            }
        });
        return command;
    }

    private static HostCommands Hosts(ParseResult parsed, Option<string> folder, params string[] names) =>
        new(FolderIn(parsed, folder), Now, Notes(parsed))
        {
            Names = [.. names, .. Split(parsed.GetValue(Names))],
            Days = parsed.GetValue(Days),
        };

    private static KeyCommands Keys(ParseResult parsed) => new(FolderIn(parsed, Dir), Now, Notes(parsed));

    private static AuthorityCommands Authority(ParseResult parsed) => new(FolderIn(parsed, Dir), Now, Notes(parsed));

    private static AuthorityFolder FolderIn(ParseResult parsed, Option<string> option) =>
        parsed.GetValue(option) is { Length: > 0 } path
            ? new(path)
            : throw new SettingsException($"{option.Name} must name a folder");

    /// <param name="all">The option that stands for the empty prefix.</param>
    private static string[] PrefixesIn(ParseResult parsed, Option<string[]> option, Option<bool> all)
    {
        var prefixes = parsed.GetValue(option) ?? [];
        var advice = $"To grant all entries, use {all.Name}";
        // Where the prefix was forgotten, the parser takes the next option for it.
        if (parsed.CommandResult.Command.Options.FirstOrDefault(other => prefixes.Contains(other.Name)) is { } next)
            throw new SettingsException($"{option.Name} needs a prefix before {next.Name}. {advice}");
        // An unset shell variable must not grant every key.
        if (prefixes.Contains(""))
            throw new SettingsException($"{option.Name} needs a prefix, but its value is empty. {advice}");
        return parsed.GetValue(all) ? [.. prefixes, ""] : prefixes;
    }

    private static TextWriter Notes(ParseResult parsed) => parsed.InvocationConfiguration.Error;

    private static void Print(ParseResult parsed, string line) => parsed.InvocationConfiguration.Output.WriteLine(line);

    private static string[] Split(string[]? lists) => [.. (lists ?? []).SelectMany(list => list.Split(','))];

    private static Option<string> Folder(string name, string description) =>
        new(name) { Description = description, HelpName = "FOLDER", DefaultValueFactory = _ => "secure" };

    private static Option<string[]> Prefixes(string name, string verb) => new(name)
    {
        Description = $"may {verb} the entries under this prefix; repeatable",
        HelpName = "PREFIX",
    };
}
