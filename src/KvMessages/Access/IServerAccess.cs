using System.Net.Security;

namespace KvMessages.Access;

/// <summary>A secured server's certificate and API keys. Both change while it runs; any thread may read them.</summary>
public interface IServerAccess
{
    /// <summary>Raised after <see cref="Keys"/> or <see cref="Certificate"/> was replaced.</summary>
    event Action? Changed;

    /// <summary>Read for each request.</summary>
    ApiKeyTable Keys { get; }

    /// <summary>With its intermediates. Read for each handshake.</summary>
    SslStreamCertificateContext Certificate { get; }
}
