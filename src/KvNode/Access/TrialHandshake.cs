using System.IO.Pipelines;
using System.Net.Security;
using System.Security.Authentication;
using System.Security.Cryptography;

namespace KvNode.Access;

/// <summary>
/// A TLS handshake in memory. Only this shows whether the machine's TLS library, as configured, serves a certificate.
/// </summary>
internal static class TrialHandshake
{
    public static IEnumerable<Flaw> FlawsOf(SslStreamCertificateContext certificate)
    {
        var options = new PipeOptions(readerScheduler: PipeScheduler.Inline, useSynchronizationContext: false);
        Pipe toServer = new(options), toClient = new(options);
        var server = RunAsync(toServer, toClient, tls => tls.AuthenticateAsServerAsync(
            new SslServerAuthenticationOptions { ServerCertificateContext = certificate }));
        var client = RunAsync(toClient, toServer, tls => tls.AuthenticateAsClientAsync(
            new SslClientAuthenticationOptions
            {
                CertificateChainPolicy = CertificateChecks.TrustOnly([]),
                RemoteCertificateValidationCallback = (_, sent, _, _) => certificate.TargetCertificate.Equals(sent),
                AllowTlsResume = false,
            }));
        return Task.WhenAll(server, client).GetAwaiter().GetResult().OfType<Flaw>().Take(1);
    }

    private static async Task<Flaw?> RunAsync(Pipe input, Pipe output, Func<SslStream, Task> handshake)
    {
        try
        {
            await using var tls = new SslStream(new Duplex(input.Reader.AsStream(), output.Writer.AsStream()));
            await handshake(tls).ConfigureAwait(false);
            return null;
        }
        catch (Exception e) when (e is AuthenticationException or IOException or CryptographicException)
        {
            return new(
                $"a TLS handshake with it fails ({e.GetBaseException().Message}); reissue it", RefusedBy.AllClients);
        }
        finally
        {
            // The other side must not wait for more.
            await output.Writer.CompleteAsync();
        }
    }

    private sealed class Duplex(Stream input, Stream output) : Stream
    {
        public override bool CanRead => true;

        public override bool CanWrite => true;

        public override bool CanSeek => false;

        public override long Length => throw new NotSupportedException();

        public override long Position
        {
            get => throw new NotSupportedException();
            set => throw new NotSupportedException();
        }

        public override ValueTask<int> ReadAsync(Memory<byte> buffer, CancellationToken cancellationToken = default) =>
            input.ReadAsync(buffer, cancellationToken);

        public override ValueTask WriteAsync(
            ReadOnlyMemory<byte> buffer, CancellationToken cancellationToken = default) =>
            output.WriteAsync(buffer, cancellationToken);

        public override Task FlushAsync(CancellationToken cancellationToken) => output.FlushAsync(cancellationToken);

        public override int Read(byte[] buffer, int offset, int count) => input.Read(buffer, offset, count);

        public override void Write(byte[] buffer, int offset, int count) => output.Write(buffer, offset, count);

        public override void Flush() => output.Flush();

        public override long Seek(long offset, SeekOrigin origin) => throw new NotSupportedException();

        public override void SetLength(long value) => throw new NotSupportedException();
    }
}
