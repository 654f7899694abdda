using static KvNode.Tests.Storage.Samples;

namespace KvNode.Tests.Watches;

/// <summary>Writes, bursts, restarts, pauses and reconnections, also between any request and its reply.</summary>
[InGate]
public sealed class StreamPropertyTests
{
    [Theory]
    [InlineData(3, false)]
    [InlineData(5, false)]
    [InlineData(5, true)]
    public void A_copy_becomes_right_and_is_reset_only_for_collected_tombstones(int nodes, bool collects)
    {
        for (var seed = 0; seed < 100; seed++)
        {
            var story = new Story(new Random(seed), nodes, collects);
            story.Run();
            Assert.Equal($"{seed}: {string.Join(' ', story.Truth)}", $"{seed}: {string.Join(' ', story.Copy)}");
            Assert.True(collects || story.Resets == 1, $"seed {seed} has {story.Resets} resets");
        }
    }

    private sealed class Story(Random chance, int nodes, bool collects)
    {
        private readonly ModelRing _ring = new(nodes, logSize: chance.Next(2000, 12_000))
        {
            Grace = collects ? TimeSpan.Zero : null,
        };

        private Action _commitSecondCopy = () => { };
        private string? _token;
        private int _version;
        private int _steps;

        public SortedDictionary<string, string> Truth { get; } = new(StringComparer.Ordinal);

        public SortedDictionary<string, string> Copy { get; } = new(StringComparer.Ordinal);

        public int Resets { get; private set; }

        private bool IsOver => _steps >= 80;

        public void Run()
        {
            var host = Connect(TimeSpan.Zero);
            Follow(host, 0.5);
            while (!IsOver)
            {
                Step(host);
                host.IsReading = chance.Next(4) > 0;
                Follow(host, 0.05);
                host = chance.Next(10) == 0 ? Connect(host.Now) : host;
            }

            _commitSecondCopy();
            host.IsReading = true;
            Follow(host, 2);
            Assert.EndsWith("synced", host.Run(5), StringComparison.Ordinal);
        }

        private ModelHost Connect(TimeSpan now)
        {
            var host = ModelHost.Stream(_ring, _token, now);
            host.Allowance = chance.Next(1000, 20_000);
            host.Meanwhile = () =>
            {
                if (_steps > 0 && !IsOver && chance.Next(8) == 0)
                    Step(host);
            };
            return host;
        }

        private void Step(ModelHost host)
        {
            _steps++;
            switch (chance.Next(10))
            {
                case 0:
                    _ring.Restart(chance.Next(nodes));
                    break;
                case 1:
                    _ring.Down.Clear();
                    if (chance.Next(2) == 0)
                        _ring.Down[chance.Next(nodes)] = new("is paused");
                    break;
                case 2:
                    host.Poll();
                    break;
                case var kind:
                    for (var writes = kind == 3 ? chance.Next(40) : 1; writes > 0; writes--)
                        Write($"k{chance.Next(150)}");
                    break;
            }
        }

        private void Write(string key)
        {
            _commitSecondCopy();
            _commitSecondCopy = () => { };
            var entry = chance.Next(3) == 0 ? Tombstone(key, ++_version) : Put(key, ++_version);
            Apply(Truth, entry.IsTombstone ? $"-{key}" : $"{key}={_version}");
            if (collects && entry.IsTombstone)
            {
                _ring.Commit(entry);
                _ring.Commit(Purge(key, _version));
                return;
            }

            var owners = _ring.OwnersOf(entry.Key);
            chance.Shuffle(owners);
            _ring.Commit(entry, owners[0]);
            _commitSecondCopy = () => _ring.Commit(entry, owners[1]);
        }

        private void Follow(ModelHost host, double seconds)
        {
            foreach (var item in host.Run(seconds).Split(' ', StringSplitOptions.RemoveEmptyEntries))
            {
                _token = item switch { "reset" => null, "synced" => host.Tokens[^1], _ => _token };
                Resets += item == "reset" ? 1 : 0;
                Apply(Copy, item);
            }
        }

        private static void Apply(SortedDictionary<string, string> copy, string item)
        {
            if (item == "reset")
                copy.Clear();
            else if (item[0] == '-')
                copy.Remove(item[1..]);
            else if (item.Split('=') is [var key, var version])
                copy[key] = version;
        }
    }
}
