using KvMessages;
using KvNode.Storage.Scrub;
using KvTesting.Platform;

namespace KvNode.Tests.Storage.Scrub;

public sealed class ScrubBookmarkTests : ActorTest
{
    private const string Warning = "cannot read or save the scrub's position";

    private readonly string _folder = Directory.CreateTempSubdirectory("kv-scrub-").FullName;
    private readonly ManualTime _time = new();

    public ScrubBookmarkTests()
        : base(TestConfig.Local)
    {
    }

    private string FilePath => Path.Combine(_folder, "scrub");

    [Fact]
    public void It_is_saved_soon_after_a_start_and_then_once_a_minute()
    {
        var bookmark = Open();
        var saved = new List<Key?>();
        for (var second = 1; second <= 200; second++)
        {
            _time.Milliseconds += 1_000;
            bookmark.MoveTo(Key.Of($"{second}"));
            saved.Add(Open().Load());
        }

        Assert.Equal("1 3 7 15 31 63 123 183", string.Join(' ', saved.Distinct()));
    }

    [Fact]
    public void Without_a_file_there_is_none() => Assert.Null(Open().Load());

    [Theory]
    [InlineData("6b\n", false)]
    [InlineData("no key\n", true)]
    [InlineData("\n", true)]
    public void A_damaged_file_is_a_warning(string text, bool hasChecksum)
    {
        if (hasChecksum)
            new ScrubFile(FilePath).Save(text);
        else
            File.WriteAllText(FilePath, text);

        EventFilter.Warning(contains: Warning).ExpectOne(() => Assert.Null(Open().Load()));
    }

    [Fact]
    public void A_save_that_fails_is_a_warning()
    {
        var bookmark = Open();
        Directory.CreateDirectory(FilePath + ".new");
        _time.Milliseconds += 1_000;

        EventFilter.Warning(contains: Warning).ExpectOne(() => bookmark.MoveTo(Key.Of("k")));
    }

    protected override void AfterAll()
    {
        base.AfterAll();
        TestFiles.DeleteFolder(_folder);
    }

    private ScrubBookmark Open() => new(new ScrubFile(FilePath), _time, Sys.Log);
}
