import asyncio
import copy
import pickle
import zlib
from dataclasses import astuple
from datetime import datetime, timezone

import pytest
from support.styles import PATIENCE, PATIENT

import akka_kv.asyncio
from akka_kv import Deleted, Disconnected, Kv, RefusedError, Reset, Synced, UnavailableError

from .server import problem


def synced(watch, server, begin):
    first = begin(next, watch)
    stream = server.next()
    stream.begin_stream()
    stream.emit("synced", last_id="first")
    assert first.result(PATIENCE) == Synced()
    return stream


def test_asyncio_reads_a_stream_that_a_proxy_compresses(server, begin):
    async def first_event():
        async with akka_kv.asyncio.Kv(server.url, **PATIENT) as kv, kv.watch() as watch:
            return await anext(watch)

    first = begin(asyncio.run, first_event())
    stream, gzip = server.next(), zlib.compressobj(wbits=31)
    stream.wfile.write(b"HTTP/1.1 200 OK\r\nContent-Type: text/event-stream\r\nContent-Encoding: gzip\r\n\r\n")
    stream.wfile.write(gzip.compress(b"event: synced\ndata: {}\n\n") + gzip.flush(zlib.Z_SYNC_FLUSH))
    assert first.result(PATIENCE) == Synced()
    stream.hang_up()


def test_an_outage_is_told_once_and_so_is_its_end(connect, server, begin):
    watch = connect(server.url).watch()
    stream = synced(watch, server, begin)
    events = begin(lambda: [type(next(watch)) for _ in range(3)])
    stream.emit("synced")
    stream.emit("of-a-later-release")
    stream.hang_up()
    stopping = server.next()
    stopping.begin_stream()
    stopping.emit("end", problem(503, "unavailable"))
    resumed = server.next()
    assert resumed.headers["Last-Event-ID"] == "first"
    resumed.begin_stream()
    resumed.emit("synced")
    resumed.emit("delete", {"key": "k"})
    assert events.result(PATIENCE) == [Disconnected, Synced, Deleted]


def test_expired_and_at_are_told_and_change_no_comparison(connect, server, begin):
    watch = connect(server.url).watch()
    stream = synced(watch, server, begin)
    stream.emit("delete", {"key": "k", "expired": True})
    stream.emit("delete", {"key": "k"})
    stream.emit("synced", {"at": 1_800_000_000_123})
    events = begin(lambda: [next(watch) for _ in range(3)]).result(PATIENCE)
    at = datetime(2027, 1, 15, 8, 0, 0, 123_000, timezone.utc)
    for expired, deleted, current in events, copy.deepcopy(events), pickle.loads(pickle.dumps(events)):
        assert (expired.expired, deleted.expired, current.at) == (True, False, at)
    plain = [Deleted("k"), Deleted("k"), Synced()]
    assert events == plain
    for view in hash, repr, astuple:
        assert list(map(view, events)) == list(map(view, plain))
    assert (Deleted.__match_args__, Synced.__match_args__) == (("key",), ())
    assert (Deleted("k").expired, Synced().at) == (False, None)


def test_a_reset_forgets_the_last_id(connect, server, begin):
    watch = connect(server.url).watch()
    stream = synced(watch, server, begin)
    stream.emit("reset")
    assert next(watch) == Reset()
    stream.hang_up()
    begin(list, watch)
    assert "Last-Event-ID" not in server.next().headers


def test_a_watch_ends_with_an_error_when_it_loses_access(connect, server, begin):
    watch = connect(server.url).watch()
    stream = synced(watch, server, begin)
    stream.emit("end", problem(403, "forbidden"))
    with pytest.raises(RefusedError, match="forbidden"):
        next(watch)
    assert stream.is_abandoned()


def test_the_first_connection_fails_as_any_call_does(connect, server):
    server.script = lambda exchange: exchange.answer(200, b"<html>")
    with pytest.raises(UnavailableError):
        next(connect(server.url, timeout=0.2).watch())


def test_a_stream_without_chunks_is_read_as_it_arrives(connect, server, begin):
    first = begin(next, connect(server.url).watch())
    server.next().wfile.write(b"HTTP/1.0 200 OK\r\nContent-Type: text/event-stream\r\n\r\nevent: reset\ndata: {}\n\n")
    assert first.result(PATIENCE) == Reset()


@pytest.mark.parametrize("closed", ["watch", "client"])
@pytest.mark.parametrize("stage", ["connecting", "reading", "idle"])
def test_another_thread_can_end_a_watch(connect, server, begin, closed, stage):
    kv = connect(server.url)
    watch = kv.watch()
    stream = None if stage == "connecting" else synced(watch, server, begin)
    rest = None if stage == "idle" else begin(list, watch)
    stream = stream or server.next()
    (watch if closed == "watch" else kv).close()
    assert stream.is_abandoned()
    assert (rest.result(PATIENCE) if rest else list(watch)) == []


def test_a_forgotten_watch_closes_its_connection(server, begin):
    with Kv(server.url, timeout=PATIENCE, attempt_timeout=PATIENCE) as kv:
        stream = synced(kv.watch(), server, begin)
        assert stream.is_abandoned()


def test_a_stream_that_is_cut_off_does_not_read_like_a_refusal(connect, server, begin):
    watch = connect(server.url).watch("p/")
    event = begin(next, watch)
    stream = server.next()
    stream.begin_stream()
    stream.emit("reset")
    event.result(PATIENCE)
    event = begin(next, watch)
    stream.hang_up()
    assert "400" not in str(event.result(PATIENCE).error).replace(server.url, "")
