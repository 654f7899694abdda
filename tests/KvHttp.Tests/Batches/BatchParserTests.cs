using KvHttp.Batches;
using KvHttp.Responses;

namespace KvHttp.Tests.Batches;

public sealed class BatchParserTests
{
    [Theory]
    [InlineData("null", null, "expected an object")]
    [InlineData("{'key':'k'}", "op", "missing")]
    [InlineData("{'op':'get'}", "key", "missing")]
    [InlineData("{'op':'GET'}", "op", "get, put, delete, add or expire")]
    [InlineData("{'op':'get','\\u006fp':'put'}", "op", "twice")]
    [InlineData("{'op':'check'}", "op", "get, put, delete, add or expire")]
    [InlineData("{'ifValue':''}", "ifValue", "unknown field")]
    [InlineData("{'ifmatch':'*'}", "ifmatch", "unknown field")]
    [InlineData("{'\\ud800':1}", null, "surrogate")]
    [InlineData("{'key':'\\ud800'}", "key", "surrogate")]
    [InlineData("{'key':'\\udc00x'}", "key", "surrogate")]
    [InlineData("{'key':'\u00e9'}", "key", "UTF-8")]
    [InlineData("{'key':''}", "key", "empty")]
    [InlineData("{'key':7}", "key", "a string")]
    [InlineData("{'key':k}", "key", "line 1, byte 46")]
    [InlineData("{'op':'delete','key':'\\u0061'}", "key", "operation 0 has the same key")]
    [InlineData("{'op':'put','key':'k','value':null}", "value", "needs a value")]
    [InlineData("{'value':'aGk'}", "value", "Base64")]
    [InlineData("{'value':'a-_k'}", "value", "Base64")]
    [InlineData("{'value':'aGk=aGk='}", "value", "Base64")]
    [InlineData("{'value':'\\ud800'}", "value", "Base64")]
    [InlineData("{'value':1234}", "value", "Base64")]
    [InlineData("{'value':'hello'}", "value", "for plain text, use text")]
    [InlineData("{'op':'put','key':'k','text':null}", "value", "send text")]
    [InlineData("{'op':'get','key':'k','text':''}", "text", "only a put")]
    [InlineData("{'value':'','text':''}", "text", "not both")]
    [InlineData("{'text':'','value':''}", "value", "not both")]
    [InlineData("{'text':100}", "text", "in quotes")]
    [InlineData("{'text':'\\ud800'}", "text", "surrogate")]
    [InlineData("{'text':'\\ud800\\u0041'}", "text", "surrogate")]
    [InlineData("{'text':'a\\udc00'}", "text", "surrogate")]
    [InlineData("{'text':'\u00e9'}", "text", "UTF-8")]
    [InlineData("{'text':'\\n\u00ed\u00a0\u0080'}", "text", "UTF-8")]
    [InlineData("{'ifText':''}", "ifText", "send a transaction")]
    [InlineData("{'op':'delete','key':'k','value':''}", "value", "only a put")]
    [InlineData("{'op':'get','key':'k','ttl':1}", "ttl", "only a put")]
    [InlineData("{'ttl':-1}", "ttl", "as in 60s")]
    [InlineData("{'ttl':0.5}", "ttl", "as in 60s")]
    [InlineData("{'ttl':'5'}", "ttl", "as in 60s")]
    [InlineData("{'ttl':9223372036854775808}", "ttl", "as in 60s")]
    [InlineData("{'ttl':'0.1ms'}", "ttl", "as in 60s")]
    [InlineData("{'ttl':'5 weeks'}", "ttl", "as in 60s")]
    [InlineData("{'ttl':1e999}", "ttl", "as in 60s")]
    [InlineData("{'ifMatch':null}", "ifMatch", "omit the field")]
    [InlineData("{'ifMatch':''}", "ifMatch", "version")]
    [InlineData("{'ifMatch':'W/\\'1a1fc30134807e32\\''}", "ifMatch", "proxy that compresses")]
    [InlineData("{'op':'add','key':'k'}", "by", "needs an amount")]
    [InlineData("{'op':'put','key':'k','value':'','by':1}", "by", "only an add")]
    [InlineData("{'op':'add','key':'k','by':1,'value':''}", "value", "only a put")]
    [InlineData("{'op':'add','key':'k','by':1,'ifMatch':'*'}", "ifMatch", "no condition")]
    [InlineData("{'op':'get','key':'k','max':1}", "max", "only an add")]
    [InlineData("{'op':'add','key':'k','by':1,'min':2,'max':1}", "min", "at most max")]
    [InlineData("{'min':null}", "min", "omit the field")]
    [InlineData("{'op':'expire','key':'k','ttl':null}", "ttl", "needs a time to live")]
    [InlineData("{'op':'expire','key':'k','ttl':1,'ifNoneMatch':'*'}", "ifNoneMatch", "only ifMatch")]
    [InlineData("{'by':0.5}", "by", "whole number")]
    [InlineData("{'by':''}", "by", "whole number")]
    [InlineData("{'by':9223372036854775808}", "by", "whole number")]
    [InlineData("{'by':-9223372036854775809}", "by", "whole number")]
    [InlineData("{'by':9007199254740993.0}", "by", "whole number")]
    [InlineData("{'by':1e999}", "by", "whole number")]
    [InlineData("{'op':'delete','key':'k','ifNoneMatch':'*','ifMatch':'*'}", "ifNoneMatch", "either")]
    public void A_fault_names_its_operation_and_member(string operation, string? member, string detail)
    {
        var problem = Parse(Batch.Of("{'op':'get','key':'a'}", operation), out var operations)!;

        Assert.Equal((400, 1, member), (problem.Status, problem.Operation, problem.Member));
        Assert.Contains(detail, problem.Detail);
        Assert.Empty(operations);
    }

    [Theory]
    [InlineData("", "the body is empty")]
    [InlineData("[]", "expected an object")]
    [InlineData("{}", "operations: the field is missing")]
    [InlineData("{'operations':{}}", "operations: expected an array")]
    [InlineData("{'operations':[],'operations':[]}", "operations: the field is given twice")]
    [InlineData("{'operations':[],'atomic':true}", "atomic: unknown field")]
    [InlineData("{'operations':[]}\n{'operations':[]}", "invalid or incomplete JSON at line 2")]
    [InlineData("\u00ff\u00fe{\0\0\u00d8}\0", "the body does not match its charset")]
    public void A_malformed_envelope_is_refused(string body, string detail) =>
        Assert.StartsWith(detail, Parse(body, out _)!.Detail);

    [Theory]
    [InlineData("[", 1_000_000, "")]
    [InlineData("k", 1025, "'")]
    [InlineData("k", 1_000_000, "'")]
    public void Deep_nesting_and_long_keys_get_a_short_answer(string unit, int count, string quote)
    {
        var key = quote + string.Concat(Enumerable.Repeat(unit, count)) + quote;

        var problem = Parse(Batch.Of($"{{'key':{key}}}"), out _)!;

        Assert.Equal((0, "key"), (problem.Operation, problem.Member));
        Assert.InRange(problem.Json.Length, 1, 300);
    }

    [Fact]
    public void A_truncated_batch_is_refused_and_no_changed_byte_makes_the_parser_throw()
    {
        var body = Batch.Of("{'op':'put','key':'\\ud83d\\ude00','value':'aGk\\/','ttl':10,'ifMatch':'*'}");
        for (var at = 0; at < body.Length; at++)
        {
            Assert.Equal(400, Parse(body[..at], out _)!.Status);
            foreach (var other in "\0\u00ff\\'{}[],:0e ")
                Assert.NotEqual(Parse(body[..at] + other + body[(at + 1)..], out var parsed) is null, parsed is []);
        }
    }

    [Theory]
    [InlineData("'value':'aGk/\\r\\naGk=\\n','ttl':6e4", "hi?hi", 60_000L)]
    [InlineData("'value':'aGk\\/','ttl':60000.0", "hi?", 60_000L)]
    [InlineData("'value':'','ttl':null", "", null)]
    [InlineData("'text':'1000','value':null", "1000", null)]
    [InlineData("'text':null,'value':'aGk='", "hi", null)]
    [InlineData("'text':''", "", null)]
    [InlineData("'text':'\\ud83d\\ude00\\n\u00c3\u00a9'", "\U0001F600\né", null)]
    [InlineData("'text':'','ttl':'1.5s'", "", 1500L)]
    [InlineData("'text':'','ttl':'0s'", "", null)]
    public void Values_and_numbers_are_accepted_as_common_tools_write_them(string members, string value, long? ttl)
    {
        Assert.Null(Parse(Batch.Of($"{{{members},\r\n\t'key':'k','op':'put'}}"), out var operations));

        Assert.Equal(value, Encoding.UTF8.GetString(operations[0].Value.Span));
        Assert.Equal(ttl, operations[0].Options.TimeToLive);
    }

    [Theory]
    [InlineData("application/json", "utf-8", "\ufeff")]
    [InlineData("application/json", "utf-16le", "\ufeff")]
    [InlineData("application/json; charset=utf-8", "utf-16be", "\ufeff")]
    [InlineData("Application/JSON;charset=\"UTF-8\"", "utf-8", "")]
    [InlineData("application/json; charset=utf8", "utf-8", "")]
    [InlineData("application/json; charset=ISO-8859-1", "latin1", "")]
    public void A_key_survives_byte_order_marks_and_charsets(string type, string encoding, string mark)
    {
        var body = Encoding.GetEncoding(encoding).GetBytes(mark + """{"operations":[{"op":"get","key":"café"}]}""");

        Assert.Null(JsonBody.CheckType(type, out var charset));
        var parser = new BatchParser(Listener.Settings, new(Listener.Settings, Usual.Ring), default);
        Assert.Null(parser.Parse(body, charset, out var operations));
        Assert.Equal("café", operations[0].Options.Key.ToString());
    }

    [Theory]
    [InlineData(null)]
    [InlineData("application/x-www-form-urlencoded")]
    [InlineData("text/plain; application/json")]
    [InlineData("application/json, text/plain")]
    [InlineData("application/json; charset=klingon")]
    [InlineData("application/json; charset=utf-7")]
    public void Other_types_are_refused(string? type) => Assert.Equal(415, JsonBody.CheckType(type, out _)!.Status);

    private static ProblemDocument? Parse(string body, out IReadOnlyList<BatchOperation> operations) =>
        new BatchParser(Listener.Settings, new(Listener.Settings, Usual.Ring), default)
            .Parse(Encoding.Latin1.GetBytes(body.Replace('\'', '"')), Encoding.UTF8, out operations);
}
