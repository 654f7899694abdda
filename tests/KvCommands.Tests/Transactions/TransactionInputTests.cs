using KvCommands.Transactions;

namespace KvCommands.Tests.Transactions;

public sealed class TransactionInputTests
{
    private const string Sample =
        """
        { "operations": [
          {"op":"check","key":"a","ifValueBase64":"w6k="},
          {"op":"put","key":"é","text":"é","ttl":"1m","ifText":""},
          {"op":"put","key":"c","valueBase64":"aGk=","ttl":null,"ifNoneMatch":"*"},
          {"op":"delete","key":"d","ifMatch":"0000000000000007"},
          {"op":"get","key":"e","ifMatch":"*"}
        ] }
        """;

    [Theory]
    [InlineData("utf-8", false)]
    [InlineData("utf-8", true)]
    [InlineData("utf-16", true)]
    public void A_file_is_read_as_people_save_it(string encoding, bool isMarked)
    {
        var text = (isMarked ? "\uFEFF" : "") + Sample.ReplaceLineEndings("\r\n");

        var read = TransactionInput.Read(Encoding.GetEncoding(encoding).GetBytes(text));

        Assert.Equal("a= é=é c=hi d= e=", string.Join(' ', read.Select(Show)));
        Assert.True(read is [{ IsCheck: true }, { IsPut: true }, _, { IsDelete: true }, { IsGet: true }]);
        Assert.True(read is [_, { Lifetime.TotalMinutes: 1 }, { Lifetime: null }, ..]);
        KvCondition?[] conditions =
        [
            KvCondition.Value("é"), KvCondition.Value(""), KvCondition.Absent, KvCondition.Version(new(7)),
            KvCondition.Present,
        ];
        Assert.Equal(conditions, read.Select(operation => operation.Condition));

        static string Show(KvOperation operation) => $"{operation.Key}={Encoding.UTF8.GetString(operation.Value.Span)}";
    }

    [Theory]
    [InlineData("-9223372036854775808", long.MinValue)]
    [InlineData("\"9007199254740993\"", 9007199254740993)]
    [InlineData("6e4", 60_000)]
    [InlineData("-5.0", -5)]
    public void An_add_takes_numbers_as_the_ring_does(string json, long number)
    {
        var text = $$"""{"operations":[{"op":"add","key":"a","by":{{json}},"min":{{json}},"ttl":"1000ms"}]}""";

        var add = Assert.Single(TransactionInput.Read(Encoding.UTF8.GetBytes(text)));

        Assert.True(add is { IsBoundedIncrement: true, Max: null, Lifetime.TotalSeconds: 1 });
        Assert.Equal((number, number), (add.By, add.Min!.Value));
    }

    [Theory]
    [InlineData("""{"op":"expire","key":"b"}""", "'op' must be check, get, put, delete or add")]
    [InlineData("""{"op":"add","key":"b"}""", "An add needs its amount")]
    [InlineData("""{"op":"add","key":"b","by":0.5}""", "'by' must be a whole number")]
    [InlineData("""{"op":"add","key":"b","by":9223372036854775808}""", "'by' must be a whole number")]
    [InlineData("""{"op":"add","key":"b","by":9007199254740993.0}""", "'by' must be a whole number")]
    [InlineData("""{"op":"add","key":"b","by":1,"max":null}""", "'max' is null")]
    [InlineData("""{"op":"add","key":"b","by":1,"min":2,"max":1}""", "must be at most 'max'")]
    [InlineData("""{"op":"add","key":"b","by":1,"ifMatch":"*"}""", "An add takes no condition")]
    [InlineData("""{"op":"add","key":"b","by":1,"text":"1"}""", "Only a put")]
    [InlineData("""{"op":"put","key":"b","text":"1","min":0}""", "Only an add")]
    [InlineData("""{"op":"get","key":"b","ttl":"1ms"}""", "Only a put or an add")]
    [InlineData("""{"op":"get","key":""}""", "The key is empty")]
    [InlineData("""{"op":"check","key":"b"}""", "A check needs a condition")]
    [InlineData("""{"op":"put","key":"b"}""", "A put needs")]
    [InlineData("""{"op":"put","key":"b","valueBase64":"hello"}""", "is not Base64")]
    [InlineData("""{"op":"put","key":"b","value":"","text":""}""", "both 'value' and 'text'")]
    [InlineData("""{"op":"put","key":"b","text":"","ttl":-1}""", "'ttl' must be")]
    [InlineData("""{"op":"put","key":"b","text":"","keepExpiry":true}""", "is unknown")]
    [InlineData("""{"op":"delete","key":"b","text":"x"}""", "Only a put")]
    [InlineData("""{"op":"delete","key":"b","ifMach":"*"}""", "is unknown")]
    [InlineData("""{"op":"delete","key":"b","ifMatch":null}""", "'ifMatch' must be")]
    [InlineData("""{"op":"delete","key":"b","ifText":null}""", "Its condition is null")]
    [InlineData("""{"op":"delete","key":"b","ifNoneMatch":"0000000000000007"}""", "'ifNoneMatch' must be *")]
    [InlineData("""{"op":"delete","key":"b","ifMatch":"*","ifText":"x"}""", "several conditions")]
    public void A_bad_operation_is_refused_with_its_place(string operation, string problem)
    {
        var message = Refusal("{\"operations\":[\n{\"op\":\"get\",\"key\":\"a\"},\n" + operation + "]}");

        Assert.StartsWith("Line 3, operations[1]: ", message);
        Assert.Contains(problem, message);
    }

    [Theory]
    [InlineData("")]
    [InlineData("""[{"op":"get","key":"a"}]""")]
    [InlineData("""{"operations":[{"op":"delete","key":"a"}""")]
    [InlineData("""{"operations":[{"op":"delete","key":"a"},]}""")]
    [InlineData("""{"operations":[,{"op":"delete","key":"a"}]}""")]
    [InlineData("""{"operations":[{"op":"delete","key":"a"}],"ifMatch":"*"}""")]
    [InlineData("""{"operations":[{"op":"delete","key":"a"}]} {"operations":[]}""")]
    public void No_part_of_a_broken_document_passes_for_a_transaction(string input) =>
        Assert.StartsWith("Line ", Refusal(input));

    [Fact]
    public void Reading_stops_at_the_limit() => Assert.Contains(
        "operations[128]: A transaction has at most 128",
        Refusal("{\"operations\":[" + string.Concat(Enumerable.Repeat("""{"op":"get","key":"a"},""", 1000))));

    [Fact]
    public void Text_in_a_code_page_is_refused() =>
        Assert.Contains("Save it as UTF-8", Refusal(Sample, Encoding.Latin1));

    private static string Refusal(string input, Encoding? encoding = null) =>
        Assert.Throws<CommandFailure>(() => TransactionInput.Read((encoding ?? Encoding.UTF8).GetBytes(input))).Message;
}
