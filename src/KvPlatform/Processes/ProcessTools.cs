using System.Diagnostics;
using System.Globalization;

namespace KvPlatform.Processes;

/// <summary>What <c>ps</c> and <c>lsof</c> tell of the processes. macOS has no <see cref="ProcFolder"/>.</summary>
internal static class ProcessTools
{
    private const int WordsOfStart = 5;

    /// <param name="mark">An entry of the environment, as <c>NAME=value</c>.</param>
    public static List<RunningProcess> Processes(string mark) =>
    [
        .. from line in Run(
               "/bin/ps", OperatingSystem.IsMacOS() ? "-axEww" : "axeww",
               "-o", "pid=", "-o", "ppid=", "-o", "stat=", "-o", "lstart=", "-o", "command=").Split('\n')
           let words = line.Split(' ', StringSplitOptions.RemoveEmptyEntries)
           where words.Length >= 3 + WordsOfStart && !words[2].StartsWith('Z')
           select new RunningProcess(
               Number(words[0]), Number(words[1]), string.Join(' ', words, 3, WordsOfStart), words.Contains(mark)),
    ];

    /// <summary>The processes that have the same pipe under a descriptor as this process has.</summary>
    public static HashSet<int> Sharing(int descriptor) => SharingIn(
        Run(OperatingSystem.IsMacOS() ? "/usr/sbin/lsof" : "/usr/bin/lsof", "-bwnP", $"-d{descriptor}", "-FdDi"),
        Environment.ProcessId);

    /// <param name="listing">
    /// A field on each line, named by its first letter. <c>p</c> begins a process. A pipe has an address, <c>d</c>, on
    /// macOS, and elsewhere a device, <c>D</c>, and an inode, <c>i</c>.
    /// </param>
    public static HashSet<int> SharingIn(string listing, int holder)
    {
        var files = (
            from process in $"\n{listing}".Split("\np").Skip(1)
            let fields = process.Split('\n')
            let identity = string.Concat(fields.Where(field => field is ['d' or 'D' or 'i', ..]))
            where identity.Length > 0
            select (Id: Number(fields[0]), Identity: identity)).ToList();
        var pipe = files.Find(file => file.Id == holder).Identity;
        return [.. files.Where(file => file.Identity == pipe).Select(file => file.Id)];
    }

    private static string Run(string program, params string[] arguments)
    {
        var start = new ProcessStartInfo(program, arguments);
        start.RedirectStandardInput = start.RedirectStandardOutput = start.RedirectStandardError = true;
        start.Environment["LC_ALL"] = "C";
        while (true)
        {
            var tool = Process.RunAndCaptureText(start);
            if (tool.StandardError.Length > 0)
                Console.Error.Write(tool.StandardError);
            // A second Ctrl+C reaches the tool too, and what it has not listed would seem to have ended.
            if (tool.ExitStatus.ExitCode - ExitCode.OfSignal(0)
                is not (EndSignals.Hangup or EndSignals.Interrupt or EndSignals.Quit or EndSignals.Terminate))
                return tool.StandardOutput;
        }
    }

    private static int Number(string text) => int.Parse(text, CultureInfo.InvariantCulture);
}
