using Microsoft.Win32.SafeHandles;

namespace KvPlatform;

/// <summary>The writing end of a pipe on Windows, where an anonymous pipe is a named one too.</summary>
internal sealed class WindowsPipe(SafeFileHandle handle)
{
    // FilePipeLocalInformation has ten 32-bit fields, and NamedPipeState is the ninth.
    private const int LocalInformation = 24;
    private const int Fields = 10;
    private const int StateField = 8;

    // FILE_PIPE_DISCONNECTED_STATE, FILE_PIPE_CLOSING_STATE and STATUS_PIPE_DISCONNECTED.
    private const int Disconnected = 1;
    private const int Closing = 4;
    private const uint DisconnectedStatus = 0xC00000B0;

    /// <returns>Null if standard output is no pipe, or its creator has withheld the right to ask.</returns>
    public static WindowsPipe? OfOutput()
    {
        try
        {
            var output = Console.OpenStandardOutputHandle();
            return output is { IsInvalid: false, Type: FileHandleType.Pipe } ? new(output) : null;
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException)
        {
            return null;
        }
    }

    /// <summary>False also if the pipe's creator has withheld the right to ask.</summary>
    public bool HasNoReader()
    {
        var fields = new int[Fields];
        var status = NtQueryInformationFile(handle, new nint[2], fields, Fields * sizeof(int), LocalInformation);
        return status == DisconnectedStatus || (status == 0 && fields[StateField] is Disconnected or Closing);
    }

    /// <param name="outcome">An IO_STATUS_BLOCK.</param>
    [DllImport("ntdll.dll")]
    private static extern uint NtQueryInformationFile(
        SafeFileHandle file, [Out] nint[] outcome, [Out] int[] information, int size, int kind);
}
