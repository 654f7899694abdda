using System.Text;

namespace KvHttp.Batches;

/// <summary>What a batch's query and headers say.</summary>
/// <param name="Common">The quorum and timeout of all operations; it has no key.</param>
/// <param name="Charset">The charset of the request's body.</param>
/// <param name="Encoding">The encoding of the values in the results.</param>
/// <param name="Ignored">Whether they cause a refusal depends on the operations.</param>
/// <param name="IsStreamed">Each result is a line, which is sent when its operation ends.</param>
internal readonly record struct BatchHead(
    EntityOptions Common, Encoding Charset, ValueEncoding Encoding, IgnoredParameters? Ignored, bool IsStreamed);
