using System.Globalization;
using System.Text;
using System.Text.Json;

namespace KvBench.Clients;

/// <summary>The bodies of <c>/v0/transaction</c>, for keys that need no escapes.</summary>
internal static class TransactionJson
{
    public static byte[] Of(ReadAccounts read) =>
        Body(read.Keys.Select(key => $$"""{"op":"get","key":"{{key}}"}"""));

    public static byte[] Of(WriteAccounts write) => Body(write.Accounts.Select(PutOf));

    public static byte[] Of(AddToAccounts add) => Body(
    [
        $$"""{"op":"add","key":"{{add.From}}","by":-{{add.Amount}},"min":0}""",
        $$"""{"op":"add","key":"{{add.To}}","by":{{add.Amount}}}""",
    ]);

    public static Answer AnswerOf(ReadAccounts read, ReadOnlySpan<byte> body)
    {
        var reader = new Utf8JsonReader(body);
        using var json = JsonDocument.ParseValue(ref reader);
        Account[] accounts =
        [
            .. json.RootElement.GetProperty("results"u8).EnumerateArray()
                .Where(result => result.GetProperty("status"u8).GetInt32() == 200).Zip(read.Keys, AccountOf),
        ];
        return accounts.Length == read.Keys.Count ? Answer.Success with { Accounts = accounts } : Answer.NoAccount;
    }

    private static byte[] Body(IEnumerable<string> operations) =>
        Encoding.ASCII.GetBytes($$"""{"operations":[{{string.Join(',', operations)}}]}""");

    private static string PutOf(Account account)
    {
        var value = Convert.ToBase64String(account.ToPut().Value.Span);
        var version = $"{account.Version:x16}";
        return $$"""{"op":"put","key":"{{account.Key}}","value":"{{value}}","ifMatch":"{{version}}"}""";
    }

    private static Account AccountOf(JsonElement result, string key) => new(
        key, long.Parse(result.GetProperty("value"u8).GetBytesFromBase64()),
        long.Parse(result.GetProperty("version"u8).GetString()!, NumberStyles.HexNumber));
}
