"""What the client adds to its HTTP library."""

import contextlib
import gzip
import socket
import ssl
import struct
import threading

import pytest
import urllib3
from support.styles import PATIENCE, PATIENT, eventually

from akka_kv import Kv, OutcomeUnknownError, RefusedError, UnavailableError

from .server import VERSION, Server


def test_a_urllib3_that_repeats_requests_cannot_repeat_a_write(server, monkeypatch):
    urlopen = urllib3.HTTPConnectionPool.urlopen

    def insist(*args, **options):
        with contextlib.suppress(urllib3.exceptions.HTTPError):
            return urlopen(*args, **options)
        return urlopen(*args, **options)

    monkeypatch.setattr(urllib3.HTTPConnectionPool, "urlopen", insist)
    server.script = lambda exchange: exchange.hang_up()
    with Kv(server.url, **PATIENT) as kv, pytest.raises(OutcomeUnknownError):
        kv.put("k", "v")
    assert server.seen == ["PUT"]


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
        connect(server.url, attempt_timeout=0.3).add("k")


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


def test_a_value_is_decompressed_or_not_believed(connect, server, begin):
    call = begin(connect(server.url).get, "k")
    server.next().answer(200, b"noise", {"Content-Encoding": "unheard-of"})
    server.next().answer(200, gzip.compress(b"v"), {"Content-Encoding": "gzip", "Connection": "close"})
    assert call.result(PATIENCE).value == b"v"


def test_the_environment_names_the_node_but_no_proxy(connect, server, begin, monkeypatch):
    with Server() as proxy:
        monkeypatch.setenv("http_proxy", proxy.url)
        monkeypatch.setenv("no_proxy", "")
        monkeypatch.setenv("KV_URL", f"{server.url}/kv/")
        monkeypatch.setenv("KV_API_KEY", "secret")
        call = begin(connect().delete, "a b+c")
        exchange = server.next("DELETE")
        assert (exchange.path, exchange.headers["Authorization"]) == ("/kv/v0/entity?id=a%20b%2Bc", "Bearer secret")
        exchange.answer(202)
        assert call.result(PATIENCE) is None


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


def test_a_client_follows_its_only_url_to_a_new_ring(connect, server):
    def serve(ring):
        def script(exchange):
            is_stray = exchange.headers.get("Kv-Ring", ring) != ring
            body = {"type": "urn:akka-kv:problem:other-ring"} if is_stray else ring.encode()
            exchange.answer(421 if is_stray else 200, body, {"Kv-Ring": ring})

        return script

    kv = connect(server.url)
    server.script = serve("old")
    assert kv.get("k").text() == "old"
    server.script = serve("new")
    assert kv.get("k").text() == "new"


def test_uploads_do_not_wait_behind_those_to_a_node_that_hangs(connect, server, begin):
    with Server() as hung:
        server.script = lambda exchange: exchange.answer(201)
        kv = connect([server.url, hung.url])
        # Two of these do not fit in a first window.
        calls = [begin(kv.put, "k", bytes(100_000)) for _ in range(8)]
        stuck = hung.next("PUT")
        eventually(lambda: sum(call.done() for call in calls) == 7)
        assert server.seen.count("PUT") == 7
        stuck.answer(201)
        assert all(call.result(PATIENCE) for call in calls)
