"""How the client speaks HTTP."""

import contextlib
import gzip
import socket
import ssl
import struct
import threading
import zlib
from time import monotonic

import pytest
import urllib3
from support.styles import PATIENCE, PATIENT, eventually

from akka_kv import Kv, OutcomeUnknownError, RefusedError, UnavailableError
from akka_kv._runners import endpoint
from akka_kv._runners.exchange import Exchange
from akka_kv._transport.runtime import IDLE_TIMEOUT

from .server import VERSION, Server


@pytest.mark.parametrize(
    ("method", "call", "lengths"),
    [
        ("PUT", lambda kv: kv.put("k", "é"), ["2"]),
        ("PUT", lambda kv: kv.put("k", b""), ["0"]),
        ("PATCH", lambda kv: kv.add("k"), ["0"]),
        ("GET", lambda kv: kv.get("k"), []),
    ],
)
def test_a_request_states_its_length_if_its_method_takes_a_body(server, begin, method, call, lengths):
    with Kv(server.url, **PATIENT) as kv:
        result = begin(call, kv)
        exchange = server.next(method)
        exchange.refuse(400, "bad-request")
        assert isinstance(result.exception(PATIENCE), RefusedError)
    assert exchange.headers.get_all("Content-Length", []) == lengths
    assert len(exchange.headers.get_all("Host")) == len(exchange.headers.get_all("Accept-Encoding")) == 1


@pytest.mark.parametrize(
    "head", [b"HTTP/1.1 200 OK\r\nEndless: ", b"HTTP/1.1 200 OK\r\nContent-Length: 999999\r\n\r\n"]
)
def test_an_answer_that_trickles_ends_at_the_deadline(connect, server, head):
    def trickle(exchange):
        with contextlib.suppress(OSError):
            exchange.wfile.write(head)
            while not exchange.is_over.wait(0.02):
                exchange.wfile.write(b"1")
        exchange.hang_up()

    server.script = trickle
    with pytest.raises(OutcomeUnknownError, match="no answer in time"):
        connect(server.url, attempt_timeout=0.3, timeout=1).add("k")


def test_a_lookup_that_hangs_ends_at_the_deadline(connect, monkeypatch):
    is_over = threading.Event()

    def hang(*args, **options):
        is_over.wait(2 * PATIENCE)
        raise socket.gaierror

    monkeypatch.setattr(socket, "getaddrinfo", hang)
    with pytest.raises(UnavailableError):
        connect("http://localhost:1", timeout=0.2).add("k")
    is_over.set()


def test_a_write_is_unsent_if_its_handshake_is_reset(connect, begin):
    with socket.create_server(("127.0.0.1", 0)) as listener:
        listener.settimeout(PATIENCE)
        kv = connect(f"https://127.0.0.1:{listener.getsockname()[1]}")
        call = begin(kv.add, "k")
        for _ in range(2):
            with listener.accept()[0] as connection:
                connection.recv(1)
                connection.setsockopt(socket.SOL_SOCKET, socket.SO_LINGER, struct.pack("ii", 1, 0))
        kv.close()
    assert call.exception(PATIENCE).outcome == "not-applied"


def test_a_client_made_before_gevent_patches_ssl_uses_the_patched_class(server, monkeypatch):
    class Patched:
        options = 0

        def wrap_socket(self, sock, server_hostname):
            return sock

    server.script = lambda exchange: exchange.answer(200, b"v")
    with Kv(server.url.replace("http:", "https:"), **PATIENT) as kv:
        monkeypatch.setattr(ssl, "SSLContext", Patched)
        monkeypatch.setattr(ssl, "create_default_context", lambda cafile: Patched())
        assert kv.get("k").value == b"v"


def test_half_a_head_is_not_an_empty_value(connect, server, begin):
    call = begin(connect(server.url).get, "k")
    first = server.next()
    first.wfile.write(f'HTTP/1.1 200 OK\r\nETag: "{VERSION}"\r\n'.encode())
    first.hang_up()
    server.next().answer(200, b"whole")
    assert call.result(PATIENCE).value == b"whole"


@pytest.mark.parametrize(("encoding", "compress"), [("gzip", gzip.compress), ("deflate", zlib.compress)])
def test_a_value_is_decompressed_or_not_believed(connect, server, begin, encoding, compress):
    call = begin(connect(server.url).get, "k")
    server.next().answer(200, b"noise", {"Content-Encoding": "unheard-of"})
    server.next().answer(200, b"noise", {"Content-Encoding": encoding})
    server.next().answer(200, compress(b"v"), {"Content-Encoding": encoding, "Connection": "close"})
    assert call.result(PATIENCE).value == b"v"


def test_a_compressed_value_that_is_cut_off_is_not_believed(connect, server, begin):
    call = begin(connect(server.url).get, "k")
    whole = gzip.compress(bytes(range(256)))
    for body in (whole[:200], whole):
        server.next().answer(200, body, {"Content-Encoding": "gzip"})
    assert call.result(PATIENCE).value == bytes(range(256))


def test_bytes_are_not_sent_again_after_a_timeout_that_is_not_the_socket_s():
    sent = []

    class Socket:
        def settimeout(self, timeout):
            pass

        def send(self, data):
            sent.append(bytes(data))
            if len(sent) == 1:
                raise TimeoutError
            return len(data)

    exchange = Exchange(monotonic() + 600, (), None)
    exchange.begin(Socket)
    with pytest.raises(TimeoutError):
        exchange.send(b"request")
    assert sent == [b"request"]


def test_the_environment_names_the_node_but_no_proxy(connect, server, begin, monkeypatch):
    with Server() as proxy:
        monkeypatch.setenv("http_proxy", proxy.url)
        monkeypatch.setenv("no_proxy", "")
        monkeypatch.setenv("KV_URL", f"{server.url}/kv/")
        monkeypatch.setenv("KV_API_KEY", "secret")
        call = begin(connect().delete, "a b+c")
        exchange = server.next("DELETE")
        assert (exchange.path, exchange.headers["Authorization"]) == ("/kv/v0/entity?id=a%20b%2Bc", "Bearer secret")
        assert exchange.headers["User-Agent"] == "akka-kv-python"
        exchange.answer(202)
        assert call.result(PATIENCE) is None


@pytest.mark.parametrize("variable", ["", "on"])
def test_beyond_loopback_plain_http_gets_the_api_key_only_if_allowed(connect, server, begin, monkeypatch, variable):
    monkeypatch.setenv("KV_PLAIN_API_KEY", variable)
    # No client takes this address for loopback, although a connection to it goes there.
    call = begin(connect(server.url.replace("127.0.0.1", "0.0.0.0"), api_key="secret").get, "k")
    exchange = server.next("GET")
    assert exchange.headers.get("Authorization") == ("Bearer secret" if variable else None)
    exchange.refuse(401, "unauthorized")
    assert ("The API key was withheld" in str(call.exception(PATIENCE))) == (not variable)


def test_closing_ends_a_write_without_an_outcome_and_refuses_later_calls(connect, server, begin):
    kv = connect(server.url)
    call = begin(kv.add, "k")
    exchange = server.next("PATCH")
    kv.close()
    assert isinstance(call.exception(PATIENCE), OutcomeUnknownError)
    assert exchange.is_abandoned()
    with pytest.raises(RefusedError, match="closed"):
        kv.get("k")


def test_a_node_is_avoided_until_a_probe_finds_it_ready(connect, server):
    with Server() as sick:
        server.script = lambda exchange: exchange.answer(201)
        sick.script = lambda exchange: exchange.refuse(503, "not-ready")
        kv = connect([server.url, sick.url])
        eventually(lambda: kv.put("k", "v") and len(sick.seen) >= 2)
        assert "PUT" not in sick.seen
        sick.script = server.script
        eventually(lambda: kv.put("k", "v") and "PUT" in sick.seen)


def serve(ring):
    def script(exchange):
        is_stray = exchange.headers.get("Kv-Ring", ring) != ring
        body = {"type": "urn:akka-kv:problem:other-ring"} if is_stray else ring.encode()
        exchange.answer(421 if is_stray else 200, body, {"Kv-Ring": ring})

    return script


@pytest.mark.parametrize("has_dead_url", [False, True])
def test_a_client_may_follow_its_url_to_a_new_ring(connect, server, has_dead_url):
    with Server() as dead:
        dead.script = lambda exchange: exchange.hang_up()
        kv = connect([server.url, dead.url] if has_dead_url else server.url, follow_new_ring=True)
        server.script = serve("old")
        assert kv.get("k").text() == "old"
        server.script = serve("new")
        assert kv.get("k").text() == "new"


def test_by_default_a_client_stays_with_its_ring(connect, server):
    kv = connect(server.url, timeout=3)
    server.script = serve("old")
    assert kv.get("k").text() == "old"
    server.script = serve("new")
    with pytest.raises(UnavailableError, match="restart this program"):
        kv.get("k")


def test_a_connection_is_reused_unless_it_has_ended_or_was_long_idle(server, monkeypatch):
    exchanges = []

    def script(exchange):
        exchanges.append(exchange)
        exchange.answer(201)

    server.script = script
    with Kv(server.url, **PATIENT) as kv:
        kv.put("k", "first")
        kv.put("k", "reused")
        exchanges[-1].connection.shutdown(socket.SHUT_RDWR)
        [(sock, _)] = kv._ring().runtime._endpoints[server.url]._idle
        eventually(lambda: urllib3.util.wait_for_read(sock, 0))
        kv.put("k", "after the end")
        # As in a serverless function that was frozen, where no timer has run.
        monkeypatch.setattr(endpoint, "monotonic", lambda: monotonic() + IDLE_TIMEOUT)
        kv.put("k", "after a long time")
    assert [exchanges.index(exchange) for exchange in exchanges] == [0, 0, 2, 3]


def test_a_refusal_is_read_even_if_the_server_does_not_take_the_body(begin):
    with socket.create_server(("127.0.0.1", 0)) as listener:
        listener.settimeout(PATIENCE)
        with Kv(f"http://127.0.0.1:{listener.getsockname()[1]}", **PATIENT) as kv:
            call = begin(kv.put, "k", bytes(30_000_000))
            with listener.accept()[0] as connection:
                connection.recv(1)
                connection.sendall(b"HTTP/1.1 413 Too Large\r\nContent-Length: 0\r\n\r\n")
            assert call.exception(PATIENCE).status == 413
