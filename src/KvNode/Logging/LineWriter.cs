using System.Text;

namespace KvNode.Logging;

/// <summary>Stands in for a writer of <see cref="Console"/>, which synchronizes the calls.</summary>
internal sealed class LineWriter(LineQueue queue) : TextWriter
{
    private const string Category = "console";

    /// <summary>In characters. Longer text is passed on without waiting for its line break.</summary>
    private const int MaxPending = 1 << 20;

    private readonly StringBuilder _pending = new();

    public override Encoding Encoding => Encoding.UTF8;

    public override void Write(char value) => Write(new ReadOnlySpan<char>(in value));

    public override void Write(string? value) => Write(value.AsSpan());

    public override void Write(char[] buffer, int index, int count) => Write(buffer.AsSpan(index, count));

    public override void Write(ReadOnlySpan<char> buffer)
    {
        _pending.Append(buffer);
        if (buffer is [.., '\n'] || _pending.Length > MaxPending)
            Flush();
    }

    public override void Flush()
    {
        if (_pending.Length > 0)
            queue.Add(Category, _pending.ToString());
        _pending.Clear();
    }
}
