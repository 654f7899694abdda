using KvHttp.Batches;
using KvHttp.Responses;
using KvHttp.Tests.Batches;
using KvHttp.Transactions;

namespace KvHttp.Tests.Transactions;

public sealed class TransactionParserTests
{
    private const string BadTransaction = "urn:akka-kv:problem:bad-transaction";

    [Theory]
    [InlineData("{'key':'k'}", "op", "missing")]
    [InlineData("{'op':'check','ifMatch':'*'}", "key", "missing")]
    [InlineData("{'key':k}", "key", "invalid or incomplete JSON")]
    [InlineData("{'op':'add'}", "op", "check, get, put or delete")]
    [InlineData("{'op':'expire'}", "op", "check, get, put or delete")]
    [InlineData("{'by':1}", "by", "unknown member")]
    [InlineData("{'keepExpiry':true}", "keepExpiry", "unknown member")]
    [InlineData("{'op':'delete','key':'a'}", "key", "operation 0 has the same key")]
    [InlineData("{'op':'check','key':'k'}", "op", "needs a condition")]
    [InlineData("{'op':'put','key':'k'}", "value", "needs a value")]
    [InlineData("{'op':'get','key':'k','value':''}", "value", "only a put")]
    [InlineData("{'op':'delete','key':'k','ttl':1}", "ttl", "only a put")]
    [InlineData("{'ifMatch':'*','ifNoneMatch':'*'}", "ifNoneMatch", "only one condition")]
    [InlineData("{'ifValue':'','ifMatch':'*'}", "ifMatch", "only one condition")]
    [InlineData("{'ifNoneMatch':'*','ifValue':''}", "ifValue", "only one condition")]
    [InlineData("{'ifValue':null}", "ifValue", "send ifNoneMatch")]
    [InlineData("{'ifValue':'100'}", "ifValue", "Base64")]
    public void A_fault_names_its_operation_and_member(string operation, string member, string detail)
    {
        var problem = Parse(Batch.Of("{'op':'get','key':'a'}", operation), out var operations)!;

        Assert.Equal((BadTransaction, 400), (problem.Type, problem.Status));
        Assert.Equal(1, problem.Operation);
        Assert.Equal(member, problem.Member);
        Assert.Contains(detail, problem.Detail);
        Assert.Empty(operations);
    }

    [Fact]
    public void A_transaction_has_1_to_128_operations_and_a_further_one_is_not_read()
    {
        var tooMany = Parse(Batch.Gets(128).Replace("]}", ",{no JSON"), out _)!;

        Assert.Equal(BadTransaction, tooMany.Type);
        Assert.Contains("more than 128", tooMany.Detail);
        Assert.Equal(BadTransaction, Parse(Batch.Of(), out _)!.Type);
        Assert.Null(Parse(Batch.Gets(128), out var operations));
        Assert.Equal(128, operations.Count);
    }

    [Fact]
    public void The_new_values_together_may_be_as_large_as_one()
    {
        var half = Listener.Settings.MaxValueSize / 2;

        var problem = Parse(Batch.Puts(2, half + 1), out _)!;

        Assert.Equal(413, problem.Status);
        Assert.Equal(1, problem.Operation);
        Assert.Equal(2 * half, problem.MaxValueSize);
        Assert.Null(Parse(Batch.Puts(2, half), out _));
    }

    private static ProblemDocument? Parse(string body, out IReadOnlyList<BatchOperation> operations) =>
        new TransactionParser(Listener.Settings, default)
            .Parse(Encoding.UTF8.GetBytes(body.Replace('\'', '"')), Encoding.UTF8, out operations);
}
