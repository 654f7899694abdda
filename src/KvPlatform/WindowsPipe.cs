namespace KvPlatform;

/// <summary>The writing end of a pipe on Windows, where an anonymous pipe is a named one too.</summary>
internal sealed class WindowsPipe(nint handle)
{
    // STD_OUTPUT_HANDLE and FILE_TYPE_PIPE.
    private const int StandardOutput = -11;
    private const int PipeType = 3;

    // FilePipeLocalInformation has ten 32-bit fields, and NamedPipeState is the ninth.
    private const int LocalInformation = 24;
    private const int Fields = 10;
    private const int StateField = 8;

    // FILE_PIPE_DISCONNECTED_STATE, FILE_PIPE_CLOSING_STATE and STATUS_PIPE_DISCONNECTED.
    private const int Disconnected = 1;
    private const int Closing = 4;
    private const uint DisconnectedStatus = 0xC00000B0;

    /// <returns>Null if standard output is no pipe.</returns>
    public static WindowsPipe? OfOutput()
    {
        var output = GetStdHandle(StandardOutput);
        return GetFileType(output) == PipeType ? new(output) : null;
    }

    /// <summary>False also if the pipe's creator has withheld the right to ask.</summary>
    public bool HasNoReader()
    {
        var fields = new int[Fields];
        var status = NtQueryInformationFile(handle, new nint[2], fields, Fields * sizeof(int), LocalInformation);
        return status == DisconnectedStatus || (status == 0 && fields[StateField] is Disconnected or Closing);
    }

    [DllImport("kernel32.dll")]
    private static extern nint GetStdHandle(int stream);

    [DllImport("kernel32.dll")]
    private static extern int GetFileType(nint file);

    /// <param name="outcome">An IO_STATUS_BLOCK.</param>
    [DllImport("ntdll.dll")]
    private static extern uint NtQueryInformationFile(
        nint file, [Out] nint[] outcome, [Out] int[] information, int size, int kind);
}
