using KvTesting.Needs;

namespace KvTesting.Postgres;

/// <summary>Where this machine has PostgreSQL's programs, and as whom they may run.</summary>
public static class PostgresBinaries
{
    /// <summary>The folder with <c>initdb</c>, <c>postgres</c> and the clients. The path may link only some.</summary>
    /// <exception cref="InvalidOperationException">There is none.</exception>
    public static string Folder { get; } = HomeOf(Programs.PostgresFolder
        ?? throw new InvalidOperationException("PostgreSQL is not installed (apt install postgresql)"));

    /// <summary>
    /// What to put before a command: PostgreSQL refuses to run as root, so there it runs as another user.
    /// </summary>
    /// <exception cref="InvalidOperationException">This is root, and there is no other user.</exception>
    public static IReadOnlyList<string> AsUser { get; } = Environment.IsPrivilegedProcess ? Drop() : [];

    private static string HomeOf(string found) =>
        File.ResolveLinkTarget(Path.Combine(found, "initdb"), returnFinalTarget: true) is { } target
            ? Path.GetDirectoryName(target.FullName)!
            : found;

    private static string[] Drop()
    {
        var users = File.ReadLines("/etc/passwd").Select(line => line.Split(':')).ToDictionary(user => user[0]);
        if (!users.TryGetValue("postgres", out var user) && !users.TryGetValue("nobody", out user))
            throw new InvalidOperationException(
                "PostgreSQL does not run as root, and there is neither a user postgres nor a user nobody");
        return ["setpriv", $"--reuid={user[2]}", $"--regid={user[3]}", "--clear-groups", "--"];
    }
}
