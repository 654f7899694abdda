namespace KvCommands.Bulk.Formats;

/// <summary>Puts a mark in place of bytes that cannot be decoded, so that a reader can name their line.</summary>
internal sealed class MarkingFallback : DecoderFallback
{
    /// <summary>A noncharacter, which export always escapes.</summary>
    private const char Mark = '\uFFFF';

    private static readonly DecoderReplacementFallback Replacement = new($"{Mark}");

    private bool _hasMarked;

    public override int MaxCharCount => Replacement.MaxCharCount;

    /// <summary>In an input without bad bytes, the mark is a character like any other.</summary>
    public bool IsIn(ReadOnlySpan<char> text) => _hasMarked && text.Contains(Mark);

    public override DecoderFallbackBuffer CreateFallbackBuffer() => new Marker(this);

    private sealed class Marker(MarkingFallback owner) : DecoderFallbackBuffer
    {
        private readonly DecoderFallbackBuffer _replacing = Replacement.CreateFallbackBuffer();

        public override int Remaining => _replacing.Remaining;

        public override bool Fallback(byte[] bytesUnknown, int index)
        {
            owner._hasMarked = true;
            return _replacing.Fallback(bytesUnknown, index);
        }

        public override char GetNextChar() => _replacing.GetNextChar();

        public override bool MovePrevious() => _replacing.MovePrevious();
    }
}
