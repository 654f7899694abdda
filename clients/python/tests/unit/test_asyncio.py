import asyncio
import contextlib
import itertools

import aiohttp
import pytest
from support.programs import output_of
from support.styles import PATIENCE, PATIENT

from akka_kv import Disconnected, OutcomeUnknownError, Synced
from akka_kv.asyncio import Kv

from .server import Server


def test_an_aiohttp_that_repeats_requests_cannot_repeat_a_write(server, monkeypatch):
    request = aiohttp.ClientSession.request

    async def insist(*args, **options):
        with contextlib.suppress(aiohttp.ClientError):
            return await request(*args, **options)
        return await request(*args, **options)

    monkeypatch.setattr(aiohttp.ClientSession, "request", insist)
    server.script = lambda exchange: exchange.hang_up()
    with pytest.raises(OutcomeUnknownError):
        asyncio.run(Kv(server.url, **PATIENT).put("k", "v"))
    assert server.seen == ["PUT"]


def test_one_client_serves_several_loops_and_leaves_nothing_open(server):
    source = """
        import asyncio, concurrent.futures, gc, sys, warnings
        from akka_kv.asyncio import Kv
        warnings.simplefilter("error", ResourceWarning)
        kv = Kv(sys.argv[1:], timeout=60, attempt_timeout=60)
        with concurrent.futures.ThreadPoolExecutor(3) as threads:
            print(sum(threads.map(lambda _: asyncio.run(kv.add("k")), range(12))))
        del kv
        gc.collect()
    """
    with Server() as second:
        server.script = second.script = lambda exchange: exchange.answer(200, b"1")
        assert output_of(source, server.url, second.url) == ["12"]


def test_cancelled_calls_free_their_places_in_the_queue(server):
    async def main():
        async with Kv(server.url, **PATIENT) as kv:
            calls = [asyncio.create_task(kv.add("k")) for _ in range(70)]
            await asyncio.to_thread(lambda: [server.next("PATCH") for _ in range(64)])
            assert len(server.seen) == 64
            for call in calls:
                call.cancel()
            await asyncio.wait(calls)
            assert all(call.cancelled() for call in calls)
            server.script = lambda exchange: exchange.answer(200, b"1")
            assert await kv.add("k") == 1

    asyncio.run(main())


def test_a_watch_goes_on_after_a_cancelled_wait(server):
    async def main():
        async with Kv(server.url, **PATIENT) as kv, kv.watch() as watch:
            first = asyncio.ensure_future(anext(watch))
            stream = await asyncio.to_thread(server.next)
            stream.begin_stream()
            stream.emit("reset")
            await first
            with pytest.raises(asyncio.TimeoutError):
                await asyncio.wait_for(anext(watch), 0.01)
            stream.emit("synced")
            assert await anext(watch) == Synced()

    asyncio.run(main())


async def poll(watch):
    """As a service that looks at its stop flag between two waits."""
    for _ in range(PATIENCE * 100):
        with contextlib.suppress(asyncio.TimeoutError):
            return await asyncio.wait_for(anext(watch), 0.01)
    raise AssertionError("no event has come")


def test_a_watch_that_is_read_with_a_short_timeout_leaves_a_silent_node(server):
    def script(exchange):
        exchange.begin_stream()
        exchange.emit("synced")
        exchange.is_abandoned()
        exchange.hang_up()

    async def main():
        async with Kv(server.url, **PATIENT | {"watch_idle_timeout": 0.5}) as kv, kv.watch() as watch:
            # The pause before the second connection is longer than a wait, too.
            return [type(await poll(watch)) for _ in range(3)]

    server.script = script
    assert asyncio.run(main()) == [Synced, Disconnected, Synced]


def test_a_watch_keeps_connecting_while_its_reader_does_not_wait(server):
    async def main():
        async with Kv(server.url, **PATIENT) as kv, kv.watch() as watch:
            with pytest.raises(asyncio.TimeoutError):
                await asyncio.wait_for(anext(watch), 0.01)
            stream = await asyncio.to_thread(server.next)
            stream.begin_stream()
            stream.emit("synced")
            assert await poll(watch) == Synced()

    asyncio.run(main())


def test_a_call_in_the_cleanup_of_a_cancelled_task_survives_a_connect_that_hangs(server, monkeypatch):
    connect, attempts, sums = aiohttp.TCPConnector.connect, itertools.count(), []

    async def hang_once(*args, **options):
        if not next(attempts):
            await asyncio.Event().wait()
        return await connect(*args, **options)

    async def main():
        async with Kv(server.url, timeout=PATIENCE, attempt_timeout=1) as kv:
            try:
                asyncio.current_task().cancel()
                await asyncio.Event().wait()
            finally:
                sums.append(await kv.add("k"))

    monkeypatch.setattr(aiohttp.TCPConnector, "connect", hang_once)
    server.script = lambda exchange: exchange.answer(200, b"1")
    with pytest.raises(asyncio.CancelledError):
        asyncio.run(main())
    assert sums == [1]


def test_a_watch_has_one_reader_at_a_time(server):
    async def main():
        async with Kv(server.url, **PATIENT) as kv:
            watch = kv.watch()
            first = asyncio.ensure_future(anext(watch, "ended"))
            await asyncio.to_thread(server.next)
            with pytest.raises(RuntimeError, match="already being read"):
                await anext(watch)
            watch.close()
            assert [await anext(watch, "ended"), await first] == ["ended", "ended"]

    asyncio.run(main())


def test_only_the_asyncio_client_needs_aiohttp():
    source = """
        import sys
        sys.modules["aiohttp"] = None
        import akka_kv
        try:
            import akka_kv.asyncio
        except ImportError as error:
            print(error)
    """
    assert "akka-kv[aiohttp]" in output_of(source)[0]
