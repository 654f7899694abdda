using System.Net.Sockets;

namespace KvTesting.Platform;

/// <summary>This process's instances of Linux's <c>epoll</c>.</summary>
public static class Pollers
{
    /// <summary>How many of them wake for this socket.</summary>
    public static int Watching(Socket socket)
    {
        // The link reads "socket:[inode]", and a poller lists each of its files by the inode in hexadecimal.
        var link = new FileInfo($"/proc/self/fd/{socket.Handle}").LinkTarget!;
        var inode = $" ino:{long.Parse(link["socket:[".Length..^1], provider: null):x} ";
        return Directory.GetFiles("/proc/self/fdinfo")
            .Count(file => Read(file).Contains(inode, StringComparison.Ordinal));
    }

    private static string Read(string file)
    {
        try
        {
            return File.ReadAllText(file);
        }
        catch (IOException)
        {
            // The descriptor has been closed since it was listed.
            return "";
        }
    }
}
