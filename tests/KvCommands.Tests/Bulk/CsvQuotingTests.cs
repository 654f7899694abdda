using System.IO.Pipelines;
using KvCommands.Bulk.Import;

namespace KvCommands.Tests.Bulk;

/// <summary>CSV with a backslash before each quote, as from Cassandra. In these rows, ' stands for ".</summary>
public sealed class CsvQuotingTests
{
    [Theory]
    [InlineData(@"b,{\'x\': 1}")]
    [InlineData(@"b,5\'")]
    [InlineData(@"b\',1")]
    [InlineData(@"b,'{\'x\': 1, \'y\': 2}'")]
    [InlineData(@"b,'long, 5\''")]
    [InlineData(@"b,'5\', 6\''")]
    [InlineData("b,'line\\\nsay \\'hi\\''")]
    public void It_is_refused_before_the_first_entry_wherever_a_file_or_the_start_of_a_pipe_shows_it(string row)
    {
        foreach (var (before, isPipe) in new[] { (20_000, false), (2, true) })
        {
            using var input = Open(before, row, isPipe);

            var refusal = Assert.Throws<InvalidDataException>(() => input.Read(Assert.Fail));

            Assert.StartsWith($"Line {before + 2}: It has \\\" for a quote, as Cassandra", refusal.Message);
        }
    }

    [Fact]
    public void Later_in_a_pipe_it_ends_the_import_instead_of_making_a_bad_line()
    {
        using var input = Open(before: 20_000, @"b,5\'", isPipe: true);

        Assert.StartsWith(
            "Line 20002: It has", Assert.Throws<InvalidDataException>(() => input.Read(Assert.Fail).Show()).Message);
    }

    [Theory]
    [InlineData(@"b,{'say':'\'hi\''}", @"b={'say':'\'hi\''}")]
    [InlineData(@"b,'C:\dir\'", @"b=C:\dir\")]
    [InlineData(@"b,'5\'', or \''x\'''", @"b=5\', or \'x\'")]
    [InlineData(@"'D:\','C:\dir\'", @"D:\=C:\dir\")]
    [InlineData("b,'C:\\\nD:\\'", "b=C:\\\nD:\\")]
    [InlineData(@"b,C:\dir\", @"b=C:\dir\")]
    public void Backslashes_that_belong_to_the_data_stay(string row, string entry)
    {
        foreach (var isPipe in (bool[])[false, true])
        {
            using var input = Open(before: 1, row, isPipe);

            Assert.Equal(["a=1", entry.Replace('\'', '"'), "c=3"], input.Read(Assert.Fail).Show());
        }
    }

    [Theory]
    [InlineData(@"b,'C:\dir\' ")]
    [InlineData(@"b,'C:\dir\', 'y'")]
    public void A_row_that_is_broken_in_both_dialects_is_only_a_bad_line(string row)
    {
        using var input = Open(before: 1, row, isPipe: false);

        Assert.Equal([true, false, true], input.Read(Assert.Fail).Select(item => item.Problem is null));
    }

    [Fact]
    public void A_cell_that_the_start_of_a_pipe_cuts_in_half_is_not_taken_for_it()
    {
        using var input = Open(before: 1, $@"b,'\''{new string('x', 70_000)}'", isPipe: true);

        Assert.Equal(3, input.Read(Assert.Fail).Count(item => item.Problem is null));
    }

    private static ImportInput Open(int before, string row, bool isPipe)
    {
        var text = $"key,value\n{string.Concat(Enumerable.Repeat("a,1\n", before))}{row.Replace('\'', '"')}\nc,3\n";
        var file = new MemoryStream(Encoding.UTF8.GetBytes(text));
        return new(isPipe ? PipeReader.Create(file).AsStream() : file, null, Inputs.Limit, null, null);
    }
}
