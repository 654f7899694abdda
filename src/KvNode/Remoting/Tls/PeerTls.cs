using System.Net.Security;
using System.Security.Authentication;
using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using Akka.Actor.Setup;
using Akka.Event;
using KvPlatform.Loops;

namespace KvNode.Remoting.Tls;

/// <summary>
/// Mutual TLS between the nodes; both actor systems of a node share one instance. Sessions are never resumed, so each
/// handshake presents and checks the current certificates. Read <see cref="TlsConnection"/> next.
/// </summary>
internal sealed class PeerTls(IPeerTrust trust) : Setup
{
    public IPeerTrust Trust => trust;

    /// <returns>Null without TLS, or when only Akka.NET can load the certificate.</returns>
    public static PeerTls? Of(ActorSystem system) => system.Settings.Setup.Get<PeerTls>().GetOrElse(null!);

    private static void LogRefusal(ILoggingAdapter log, string peer, X509Certificate2? certificate, TlsNotice notice)
    {
        var subject = certificate is null ? "none" : $"{certificate.Subject}, issued by {certificate.Issuer}";
        log.Error(
            RemotingEvents.CertificateRefused, peer, string.Concat(subject.Where(c => !char.IsControl(c))),
            notice.Reason());
    }

    /// <param name="host">The host that was dialled.</param>
    /// <param name="isAnyNode">The host is a service name, which the certificate need not have.</param>
    public async Task<TlsConnection> ConnectAsync(
        Stream connection, string host, bool isAnyNode, ILoggingAdapter log, CancellationToken cancellation)
    {
        var peer = new Party(host, IsCaller: false, isAnyNode ? null : host, log);
        return new TlsConnection(this, connection, peer, await HandshakeAsync(connection, peer, cancellation));
    }

    /// <summary>The caller's name is still unchecked: call <see cref="TlsConnection.IdentifyAsync"/>.</summary>
    /// <param name="address">The caller's address, for the log.</param>
    public async Task<TlsConnection> AcceptAsync(
        LoopStream connection, string address, ILoggingAdapter log, CancellationToken cancellation)
    {
        var first = new byte[1];
        if (await connection.PeekAsync(first, cancellation) == 0)
            throw new EndOfStreamException();
        if (first[0] != TlsMismatchException.HandshakeRecord)
        {
            await SendRefusalAsync(connection, TlsNotice.TlsRequired, cancellation);
            throw new TlsMismatchException("the peer does not use TLS; turn it on for all nodes or for none");
        }

        var peer = new Party(address, IsCaller: true, Host: null, log);
        return new TlsConnection(this, connection, peer, await HandshakeAsync(connection, peer, cancellation));
    }

    /// <returns>A session with a trusted peer. It does not own the connection.</returns>
    public async Task<Session> HandshakeAsync(Stream connection, Party peer, CancellationToken cancellation)
    {
        Loop.MustNotBlock("a TLS handshake");
        var stream = Wrap(connection);
        try
        {
            var session = new Session(stream, await ExchangeCertificatesAsync(stream, peer, cancellation));
            await CheckAsync(session, peer, cancellation);
            return session;
        }
        catch
        {
            await stream.DisposeAsync();
            throw;
        }
    }

    /// <exception cref="AuthenticationException">The peer is not trusted, and has been told why.</exception>
    public async Task CheckAsync(Session session, Party peer, CancellationToken cancellation)
    {
        if (trust.RefusalOf(session.Certificate, peer.Host) is not { } refusal)
            return;
        LogRefusal(peer.Log, peer.Host ?? peer.Address, session.Certificate.Leaf, refusal);
        await SendRefusalAsync(session.Stream, refusal, cancellation);
        throw new AuthenticationException(refusal.Reason());
    }

    /// <exception cref="IOException">Another thread has just closed the connection, as during a renewal.</exception>
    internal static SslStream Wrap(Stream connection)
    {
        try
        {
            return new SslStream(connection, leaveInnerStreamOpen: true);
        }
        catch (ArgumentException e) when (!connection.CanRead || !connection.CanWrite)
        {
            throw new IOException("the connection was closed before the TLS handshake", e);
        }
    }

    private static async Task SendRefusalAsync(Stream stream, TlsNotice refusal, CancellationToken cancellation)
    {
        try
        {
            await refusal.SendAsync(stream, cancellation);
            if (stream is SslStream encrypted)
                await encrypted.ShutdownAsync();
            // Closing with the peer's greeting unread would reset the connection, which may discard the refusal.
            _ = await stream.ReadAsync(new byte[1024], cancellation);
        }
        catch (Exception e) when (e is IOException or OperationCanceledException)
        {
            // The refusal stands, whether or not the peer hears of it.
        }
    }

    /// <summary>Proves only that the peer owns its certificate: a refusal needs a session to travel in.</summary>
    private async Task<PeerCertificate> ExchangeCertificatesAsync(
        SslStream stream, Party peer, CancellationToken cancellation)
    {
        var presented = default(PeerCertificate);
        var isAnonymous = false;
        try
        {
            await (peer.IsCaller
                ? stream.AuthenticateAsServerAsync(ServerOptions(Record), cancellation)
                : stream.AuthenticateAsClientAsync(ClientOptions(peer.Address, Record), cancellation));
            return presented ?? throw new AuthenticationException(TlsNotice.NoCertificate.Reason());
        }
        catch (Exception e) when (e is AuthenticationException or IOException or CryptographicException)
        {
            var reason = e is IOException
                ? "the peer closed the connection during the handshake; it may be stopping, or running without TLS"
                : e.GetBaseException().Message;
            if (isAnonymous)
                LogRefusal(peer.Log, peer.Address, null, TlsNotice.NoCertificate);
            else if (e is not IOException || !peer.IsCaller)
                peer.Log.Warning(RemotingEvents.TlsHandshakeFailed, peer.Address, reason);
            throw new AuthenticationException(reason, e);
        }

        bool Record(object sender, X509Certificate? certificate, X509Chain? chain, SslPolicyErrors errors)
        {
            presented = certificate is X509Certificate2 leaf ? PeerCertificate.Of(leaf, chain, errors) : null;
            isAnonymous = presented is null;
            return !isAnonymous;
        }
    }

    private SslServerAuthenticationOptions ServerOptions(RemoteCertificateValidationCallback record) => new()
    {
        ServerCertificateContext = trust.Own,
        ClientCertificateRequired = true,
        CertificateChainPolicy = trust.NewPolicy(),
        RemoteCertificateValidationCallback = record,
        AllowTlsResume = false,
        AllowRenegotiation = false,
    };

    private SslClientAuthenticationOptions ClientOptions(string host, RemoteCertificateValidationCallback record) =>
        new()
        {
            TargetHost = host.Trim('[', ']'),
            ClientCertificateContext = trust.Own,
            CertificateChainPolicy = trust.NewPolicy(),
            RemoteCertificateValidationCallback = record,
            AllowTlsResume = false,
            AllowRenegotiation = false,
        };

    /// <summary>The other end of a connection.</summary>
    /// <param name="Host">The name that its certificate must have, if that is known.</param>
    internal sealed record Party(string Address, bool IsCaller, string? Host, ILoggingAdapter Log);

    internal sealed record Session(SslStream Stream, PeerCertificate Certificate);
}
