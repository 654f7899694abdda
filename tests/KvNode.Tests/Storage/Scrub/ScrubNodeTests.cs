using System.Net;
using KvNode.Tests.Storage.Damage;
using KvNode.Tests.Storage.Rocks;
using KvTesting.Platform;

namespace KvNode.Tests.Storage.Scrub;

/// <summary>A whole node whose state is larger than what is checked at the start.</summary>
public sealed class ScrubNodeTests : IDisposable
{
    private readonly string _folder = Directory.CreateTempSubdirectory("kv-node-").FullName;

    public void Dispose() => TestFiles.DeleteFolder(_folder);

    [Fact]
    public async Task Damage_is_found_while_the_node_serves_and_its_keys_are_errors_rather_than_absent()
    {
        NodeErrors.Expect(2431, 2442, 2443);
        await using (var node = await PreparedFolders.Start(_folder))
        {
            using var client = PreparedFolders.ClientOf(node);
            await PreparedFolders.PutAll(client);
        }

        var rows = RocksFolder.Largest(Path.Combine(_folder, "state"), family: "default");
        RocksFolder.Damage(rows, 0.5);
        await using (var node = await PreparedFolders.Start(_folder, "kv.storage.check-below=0B"))
        {
            using var client = PreparedFolders.ClientOf(node);
            await Eventually.Holds(
                async () =>
                {
                    // A busy machine may have no report in time.
                    using var report = await client.GetAsync("/v0/cluster");
                    return (await report.Content.ReadAsStringAsync())
                        .Contains("\"damagedRows\":1", StringComparison.OrdinalIgnoreCase);
                },
                "the damage is counted");
            var answers = new List<HttpStatusCode>();
            foreach (var key in PreparedFolders.AllKeys)
            {
                using var answer = await client.GetAsync($"/v0/entity?id={key}");
                answers.Add(answer.StatusCode);
            }

            Assert.Contains(HttpStatusCode.GatewayTimeout, answers);
            Assert.Contains(HttpStatusCode.OK, answers);
            Assert.DoesNotContain(HttpStatusCode.NotFound, answers);
            using var written = await client.PutAsync("/v0/entity?id=new&timeout=30000", new StringContent("v"));
            Assert.Equal(HttpStatusCode.Created, written.StatusCode);
        }
    }
}
