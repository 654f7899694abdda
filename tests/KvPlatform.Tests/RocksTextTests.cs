using System.Runtime.InteropServices;

namespace KvPlatform.Tests;

public sealed class RocksTextTests
{
    [Fact]
    public void A_path_is_spelled_right_however_the_binding_has_read_it()
    {
        const string Message = "IO error: /B\u00fcro/state/LOCK";
        var utf8 = Marshal.StringToCoTaskMemUTF8(Message);
        var read = Marshal.PtrToStringAnsi(utf8)!;
        Marshal.FreeCoTaskMem(utf8);

        Assert.Equal(Message, RocksText.FixPath(read, "/B\u00fcro/state"));
    }
}
