using System.Security.Cryptography;
using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using static Microsoft.Playwright.Assertions;

namespace KvWeb.Tests;

/// <summary>The web page of a node, in a browser, with real nodes behind it.</summary>
[Collection(nameof(WebCluster))]
[Needs(Need.Chromium)]
public sealed class PageTests(WebCluster cluster)
{
    [Fact]
    public async Task All_nodes_of_the_ring_are_shown_as_ready_and_the_ring_as_healthy()
    {
        await using var open = await cluster.Open();

        await Expect(open.Nodes).ToHaveCountAsync(3);
        foreach (var node in cluster.Nodes.Nodes)
            await Expect(open.NodeAt(node)).ToContainTextAsync("ready");
        await Expect(open.Page.Locator("#ring svg .track")).ToHaveCountAsync(3);
        await Expect(open.Summary).ToHaveTextAsync("The ring is healthy. It has 3 nodes.");
        await Expect(open.Reasons).ToHaveCountAsync(0);
        await Expect(open.NodeAt(cluster.Nodes[0])).ToContainTextAsync(new Regex(@"Free space[\d.,]+ [MGT]iB"));
    }

    [Fact]
    public async Task A_card_has_the_node_s_URL_and_journal_and_says_which_latency_is_the_median()
    {
        await using var open = await cluster.Open();
        var card = open.NodeAt(cluster.Nodes[1]);

        await Expect(card).ToContainTextAsync("journal: sqlite");
        await Expect(card).ToContainTextAsync("Median / p99 latency");
        await Expect(card.GetByRole(AriaRole.Link)).ToHaveTextAsync($"http://{cluster.Nodes[1].Url.Authority}");
    }

    [Fact]
    public async Task The_data_size_includes_entries_that_are_only_in_the_journal()
    {
        using var client = new HttpClient { BaseAddress = cluster.Nodes[0].Url };
        using var value = new ByteArrayContent(RandomNumberGenerator.GetBytes(1 << 20));
        (await client.PutAsync(new Uri("/v0/entity?id=unflushed", UriKind.Relative), value)).EnsureSuccessStatusCode();

        await using var open = await cluster.Open();

        await Expect(open.NodeAt(cluster.Nodes[0])).ToContainTextAsync(new Regex(@"Data size[\d.]+ MiB"));
    }

    [Fact]
    public async Task A_value_is_written_read_and_deleted_with_the_form()
    {
        await using var open = await cluster.Open();

        await open.Send("PUT", "it's & more", "hello");
        await Expect(open.Status).ToContainTextAsync("201 Created");
        await Expect(open.Answer).ToContainTextAsync("Kv-Acks");
        await Expect(open.Answer).ToContainTextAsync(
            $"curl -i -X PUT --data-raw 'hello' '{cluster.Nodes[0].Url}v0/entity?id=it%27s+%26+more'");
        await Expect(open.Replicas).ToHaveCountAsync(3);
        await Expect(open.Replicas.Filter(new() { HasText = "✓ newest" })).ToHaveCountAsync(3);

        await open.Send("GET", "it's & more");
        await Expect(open.Status).ToContainTextAsync("200 OK");
        await Expect(open.Value).ToHaveTextAsync("hello");

        await open.Send("DELETE", "it's & more");
        await Expect(open.Status).ToContainTextAsync("202 Accepted");
        await Expect(open.Replicas.Filter(new() { HasText = "has a tombstone" })).ToHaveCountAsync(3);

        await open.Send("GET", "it's & more");
        await Expect(open.Status).ToContainTextAsync("404 Not Found");
    }

    [Fact]
    public async Task A_value_is_shown_as_text_or_as_digits_and_never_as_markup()
    {
        const string Markup = "<img src=x onerror=alert(1)>";
        await using var open = await cluster.Open();
        using var client = new HttpClient { BaseAddress = cluster.Nodes[0].Url };
        using var bytes = new ByteArrayContent([0, 1, 254, 255]);
        (await client.PutAsync(new Uri("/v0/entity?id=bytes", UriKind.Relative), bytes)).EnsureSuccessStatusCode();

        await open.Send("GET", "bytes");
        await Expect(open.Value).ToHaveTextAsync("0000  00 01 fe ff");

        await open.Send("PUT", Markup, Markup);
        await Expect(open.Status).ToContainTextAsync("201 Created");
        await open.Send("GET", Markup);
        await Expect(open.Value).ToHaveTextAsync(Markup);
        await Expect(open.Page.Locator("img")).ToHaveCountAsync(0);
    }

    [Fact]
    public async Task A_condition_is_chosen_in_the_form_and_a_412_names_the_current_ETag()
    {
        await using var open = await cluster.Open();
        var (condition, tag) = (open.Page.Locator("[name=condition]"), open.Page.Locator("[name=etag]"));

        await condition.SelectOptionAsync("the key has no value");
        await open.Send("PUT", "guarded", "first");
        await Expect(open.Status).ToContainTextAsync("201 Created");
        await Expect(open.Answer).ToContainTextAsync("-H 'If-None-Match: *'");
        var first = await tag.InputValueAsync();

        await condition.SelectOptionAsync("the value has this ETag");
        await open.Send("PUT", "guarded", "second");
        await Expect(open.Answer).ToContainTextAsync($"-H 'If-Match: {first}'");
        await Expect(open.Status).ToContainTextAsync("201 Created");
        var second = await tag.InputValueAsync();

        await tag.FillAsync(first.Trim('"'));
        await open.Send("DELETE", "guarded");
        await Expect(open.Status).ToContainTextAsync("412 Precondition Failed");
        await Expect(open.Answer).ToContainTextAsync($"the ETag {second.Trim('"')}. Nothing was written.");
        await Expect(tag).ToHaveValueAsync(first.Trim('"'));
    }

    [Fact]
    public async Task A_refused_request_says_what_is_wrong()
    {
        await using var open = await cluster.Open();
        await open.Page.GetByLabel("ack: ").FillAsync("4");

        await open.Send("GET", "k");

        await Expect(open.Status).ToContainTextAsync("400 Bad Request");
        await Expect(open.Answer).ToContainTextAsync("Ack is 4, but only 3 replicas are asked (from).");
    }

    [Fact]
    public async Task The_keyboard_is_enough_and_a_phone_needs_no_sideways_scrolling()
    {
        await using var open = await cluster.Open(width: 360);
        await Expect(open.Nodes).ToHaveCountAsync(3);

        await open.Page.GetByLabel("Key", new() { Exact = true }).FocusAsync();
        await open.Page.Keyboard.InsertTextAsync(new string('k', 300));
        await open.Page.Keyboard.PressAsync("Enter");

        await Expect(open.Status).ToContainTextAsync("404 Not Found");
        await Expect(open.Replicas).ToHaveCountAsync(3);
        Assert.Equal(360, await open.Page.EvaluateAsync<int>("document.documentElement.scrollWidth"));
    }

    [Fact]
    public async Task A_move_is_shown_with_each_node_s_place_and_progress()
    {
        using var client = new HttpClient();
        var report = JsonNode.Parse(await client.GetStringAsync(new Uri(cluster.Nodes[0].Url, "/v0/cluster")))!;
        var own = report["members"]!.AsArray().First(member => $"{member!["address"]}" == $"{report["node"]}")!;
        own["place"] = "leaving";
        own["report"]!["transfer"] = JsonNode.Parse(
            """
            {"stage": "copying", "partitionsDone": 1, "partitions": 4, "bytesDone": 1024, "bytes": 4096,
             "timeLeftMs": 3000, "waitsFor": "<b>x</b>"}
            """);
        await using var open = await cluster.Open();

        await open.Page.RouteAsync("**/v0/cluster*", route => route.FulfillAsync(new() { Body = $"{report}" }));

        var node = open.NodeAt(cluster.Nodes[0]);
        await Expect(node).ToContainTextAsync("Copying 1 of 4 partitions, 1 KiB of 4 KiB, about 3 s left");
        await Expect(node).ToContainTextAsync("waiting for <b>x</b>");
        await Expect(open.Page.Locator(".place")).ToHaveTextAsync("leaving");
        await Expect(open.Summary).ToContainTextAsync("Partitions are moving");
    }

    [Fact]
    public async Task A_node_s_card_shows_its_faults()
    {
        using var client = new HttpClient();
        var report = JsonNode.Parse(await client.GetStringAsync(new Uri(cluster.Nodes[0].Url, "/v0/cluster")))!;
        var own = report["members"]!.AsArray().First(member => $"{member!["address"]}" == $"{report["node"]}")!;
        own["report"]!["storage"]!["faults"] = JsonNode.Parse("""[{"code": "disk-full", "detail": "<i>1 MiB</i>"}]""");
        report["health"] = JsonNode.Parse(
            $$"""
            {"status": "degraded", "partitionsWithoutMajority": 0,
             "reasons": [{"code": "disk-full", "nodes": ["{{report["node"]}}"], "message": "Full", "remedy": "Delete"}]}
            """);
        var body = $"{report}";
        await using var open = await cluster.Open();

        await open.Page.RouteAsync("**/v0/cluster*", route => route.FulfillAsync(new() { Body = body }));
        await Expect(open.NodeAt(cluster.Nodes[0])).ToContainTextAsync("disk full: <i>1 MiB</i>");
        await Expect(open.Page.Locator(".fault")).ToHaveTextAsync("disk full");
    }

    [Fact]
    public async Task A_killed_node_is_shown_as_unreachable_until_it_is_back()
    {
        await using var open = await cluster.Open();
        var node = cluster.Nodes[2];
        await Expect(open.NodeAt(node)).ToContainTextAsync("ready");

        await node.Kill();
        await Expect(open.NodeAt(node)).ToContainTextAsync("unreachable");
        await Expect(open.NodeAt(node).GetByRole(AriaRole.Link)).ToHaveTextAsync($"http://{node.Url.Authority}");
        await Expect(open.NodeAt(node)).ToContainTextAsync("journal: sqlite");
        await Expect(open.Summary).ToContainTextAsync("The ring is degraded.");
        await Expect(open.Reasons.First).ToContainTextAsync($"127.0.0.1:{node.RemotePort}");
        await Expect(open.Reasons.First).ToContainTextAsync("Since ");
        var failures = open.Page.Locator("#figures div", new() { HasText = "Refused or failed" });
        await Expect(failures).ToContainTextAsync("without 1 unreachable node");
        await open.Send("PUT", "while one is down", "v");
        await Expect(open.Status).ToContainTextAsync("201 Created");
        await Expect(open.Replicas.Filter(new() { HasText = "did not answer" })).ToHaveCountAsync(1);

        await cluster.Nodes.Restart(node);
        await Expect(open.Summary).ToContainTextAsync("The ring is healthy.");
        await Expect(failures).Not.ToContainTextAsync("unreachable");
        await Expect(failures).ToContainTextAsync("counted only since");
        await Expect(open.NodeAt(node)).ToContainTextAsync("ready");
        await Expect(open.Replicas.Filter(new() { HasText = "✓ newest" })).ToHaveCountAsync(3);
    }

    [Fact]
    public async Task A_page_whose_node_is_gone_says_so_and_goes_on_when_it_is_back()
    {
        await using var open = await cluster.Open();
        await Expect(open.Nodes).ToHaveCountAsync(3);
        await Expect(open.Notice).ToBeHiddenAsync();
        await using var browser = new KeyBrowser(open, cluster.Nodes[1].Url);
        await browser.Put("outage/before", "stored");
        await browser.Browse("outage/");
        await browser.Open("outage/before");
        await browser.Content.FillAsync("typed");

        await cluster.Nodes[0].Kill();
        await Expect(browser.State).ToContainTextAsync("Connection to the node lost");
        await browser.Click("Save");
        await Expect(browser.Status).ToContainTextAsync("Not confirmed");
        await browser.Put("outage/during", "");
        await Expect(open.Notice).ToContainTextAsync("lost the connection to its node");
        await Expect(open.Notice).ToContainTextAsync(cluster.Nodes[1].Url.Authority);
        await Expect(open.Summary).ToContainTextAsync("The state of the ring is unknown.");
        await Expect(open.Summary).Not.ToContainTextAsync("is healthy");

        await cluster.Nodes.Restart(cluster.Nodes[0]);
        await Expect(open.Notice).ToBeHiddenAsync();
        await Expect(open.Summary).ToContainTextAsync("The ring is healthy.");
        await Expect(browser.State).ToContainTextAsync("Live:");
        await Expect(browser.Keys).ToHaveTextAsync(["outage/before", "outage/during"]);
        await browser.Save();
        await browser.AssertStored("outage/before", "typed");
    }
}
