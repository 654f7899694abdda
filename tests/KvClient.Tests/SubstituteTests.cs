using System.Text.Json;
using NSubstitute;

namespace Akka.Kv.Client.Tests;

/// <summary>An application's tests replace <see cref="IKvClient"/>.</summary>
public sealed class SubstituteTests
{
    private readonly IKvClient _kv = Substitute.For<IKvClient>();

    [Fact]
    public void The_interface_has_every_call_of_the_client_once()
    {
        var calls = typeof(KvClient).GetMethods().Concat(typeof(KvLeaseExtensions).GetMethods())
            .Where(method => method.DeclaringType != typeof(object) && method.Name != nameof(KvClient.Dispose))
            .Select(method => method.Name);

        Assert.Equal(calls.Distinct().Order(), typeof(IKvClient).GetMethods().Select(method => method.Name).Order());
    }

    [Fact]
    public async Task Text_memory_and_json_are_written_through_one_member()
    {
        var bytes = """{"count":1}"""u8.ToArray();
        var options = new JsonSerializerOptions { PropertyNamingPolicy = JsonNamingPolicy.CamelCase };

        await _kv.PutAsync("k", """{"count":1}""");
        await _kv.PutAsync("k", bytes.AsMemory());
        await _kv.PutJsonAsync("k", new Cart(1), options);
        await _kv.TryPutJsonAsync("k", new Cart(1), KvCondition.Absent, options, TimeSpan.FromHours(1));

        await _kv.Received(3).PutAsync("k", Expected());
        await _kv.Received(1).TryPutAsync("k", Expected(), KvCondition.Absent, TimeSpan.FromHours(1));

        byte[] Expected() => Arg.Is<byte[]>(value => Enumerable.SequenceEqual(value!, bytes));
    }

    [Fact]
    public async Task Json_is_read_and_updated_from_a_constructed_entry()
    {
        var entry = new KvEntry("k", """{"Count":1}"""u8.ToArray(), new(1));
        _kv.GetAsync("k").Returns(entry);
        _kv.UpdateAsync("k", Arg.Any<Func<KvEntry?, byte[]?>>())
            .Returns(call => new KvEntry("k", call.Arg<Func<KvEntry?, byte[]?>>()!(entry)!, new(2)));

        Assert.Equal(new(1), await _kv.GetJsonAsync<Cart>("k"));
        Assert.Equal(new(1), entry.AsJson<Cart>());
        Assert.Null(await _kv.GetJsonAsync<Cart>("other"));
        Assert.Equal(new(2), await _kv.UpdateJsonAsync<Cart>("k", cart => new(cart!.Count + 1)));
    }

    [Fact]
    public async Task An_update_returns_the_entry_of_a_substitute_that_never_calls_the_change()
    {
        _kv.UpdateAsync("k", Arg.Any<Func<KvEntry?, byte[]?>>()).Returns(new KvEntry("k", "7"u8.ToArray(), new(1)));

        Assert.Equal(7, await _kv.UpdateJsonAsync<int>("k", count => count + 1));
        Assert.Equal("7", await _kv.UpdateTextAsync("k", text => text));
    }

    [Fact]
    public void A_substitute_can_read_operations_and_judge_conditions()
    {
        var put = KvOperation.Put("k", "v", TimeSpan.FromSeconds(2), KvCondition.Version(new(1)));
        KvEntry?[] entries = [null, new("k", [], new(1)), new("k", [], new(2))];

        Assert.Equal((false, true, false, TimeSpan.FromSeconds(2)), (put.IsGet, put.IsPut, put.IsDelete, put.Lifetime));
        Assert.Equal("v"u8, put.Value.Span);
        Assert.Equal([false, true, false], entries.Select(put.Condition!.IsMetBy));
        Assert.Equal([false, true, true], entries.Select(KvCondition.Present.IsMetBy));
        Assert.Equal([true, false, false], entries.Select(KvCondition.Absent.IsMetBy));
    }

    private sealed record Cart(int Count);
}
