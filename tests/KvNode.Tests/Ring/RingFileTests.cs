using KvTesting.Platform;

namespace KvNode.Tests.Ring;

public sealed class RingFileTests : IDisposable
{
    private readonly string _path = Path.Combine(Directory.CreateTempSubdirectory("kv-ring-").FullName, "ring");

    public void Dispose() => TestFiles.DeleteFolder(Path.GetDirectoryName(_path)!);

    [Fact]
    public void The_last_state_saved_is_loaded_and_none_before_the_first()
    {
        Assert.Null(new RingFile(_path).Load());

        new RingFile(_path).Save("one\n");
        new RingFile(_path).Save("two\n");

        Assert.Equal("two\n", new RingFile(_path).Load());
    }

    [Fact]
    public void A_crash_while_it_is_written_leaves_the_state_before()
    {
        new RingFile(_path).Save("whole\n");
        File.WriteAllText(_path + ".new", "ha");

        Assert.Equal("whole\n", new RingFile(_path).Load());
        new RingFile(_path).Save("next\n");
        Assert.Equal("next\n", new RingFile(_path).Load());
    }

    [Fact]
    public void A_copy_with_the_ends_of_lines_of_Windows_is_the_same()
    {
        new RingFile(_path).Save("0 up 0 0 a:1\n");
        File.WriteAllText(_path, File.ReadAllText(_path).ReplaceLineEndings("\r\n"));

        Assert.Equal("0 up 0 0 a:1\n", new RingFile(_path).Load());
    }

    [Fact]
    public void Any_changed_byte_and_any_lost_end_is_noticed_and_the_message_says_what_to_do()
    {
        new RingFile(_path).Save("0 up 0 0 a:1\n");
        var whole = File.ReadAllBytes(_path);

        for (var at = 0; at < whole.Length; at++)
        {
            AssertDamaged(whole[..at]);
            AssertDamaged([.. whole[..at], (byte)(whole[at] ^ 1), .. whole[(at + 1)..]]);
        }
    }

    private void AssertDamaged(byte[] content)
    {
        File.WriteAllBytes(_path, content);
        var refusal = Assert.Throws<InvalidDataException>(() => new RingFile(_path).Load());
        Assert.Contains($"{_path} is damaged", refusal.Message);
        Assert.Contains("Move it aside", refusal.Message);
    }
}
