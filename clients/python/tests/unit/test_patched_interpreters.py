"""The client under libraries that replace parts of the standard library."""

import freezegun
import pytest
from support.programs import output_of
from support.styles import PATIENCE, PATIENT, STYLES

from akka_kv import Delete, Kv

from .server import RING_TIME

FROZEN = """
import asyncio, inspect, sys, freezegun
url, style, is_imported_first = sys.argv[1:]
if is_imported_first == "True":
    import akka_kv.asyncio
async def outcome(call):
    try:
        result = call()
        return await result if inspect.isawaitable(result) else result
    except akka_kv.KvError as error:
        return type(error).__name__
with freezegun.freeze_time("2001-01-01"):
    import akka_kv.asyncio
    kv = (akka_kv if style == "blocking" else akka_kv.asyncio).Kv(url, timeout=0.5, attempt_timeout=0.1)
    print(asyncio.run(outcome(lambda: kv.get("k"))))
"""


@pytest.mark.parametrize("style", STYLES)
@pytest.mark.parametrize("is_imported_first", [False, True])
def test_a_call_times_out_under_a_frozen_clock(server, style, is_imported_first):
    assert output_of(FROZEN, server.url, style, str(is_imported_first)) == ["UnavailableError"]


def test_the_deadline_of_a_batch_ignores_a_frozen_clock(server, begin):
    with Kv(server.url, **PATIENT) as kv:
        for year in (2001, 2101):
            with freezegun.freeze_time(f"{year}-01-01", ignore=["concurrent"]):
                call = begin(kv.batch, [Delete("k")])
                exchange = server.next("POST")
                assert 0 < int(exchange.headers["Kv-Not-After"]) - RING_TIME < 4 * PATIENCE * 1000
                exchange.answer(200, {"results": [{"status": 202}]})
                assert call.result(PATIENCE)[0].ok


@pytest.mark.parametrize("library", ["gevent.monkey", "eventlet"])
def test_green_threads_end_each_others_waits(server, library):
    source = """
        import importlib, sys, warnings
        warnings.simplefilter("ignore")  # eventlet says that it is deprecated.
        library = importlib.import_module(sys.argv[2])
        (getattr(library, "patch_all", None) or library.monkey_patch)()
        import threading, akka_kv
        with akka_kv.Kv(sys.argv[1], timeout=600, attempt_timeout=600, watch_idle_timeout=600) as kv:
            with kv.lock("free", ttl=3600):
                print(kv.lock("taken").acquire(timeout=0.5))
            watch = kv.watch()
            print(next(watch))
            threading.Timer(0.05, watch.close).start()
            print(list(watch))
    """

    def script(exchange):
        if exchange.path.startswith("/v0/watch"):
            if "prefix=" in exchange.path:
                exchange.begin_stream()
                exchange.emit("synced")
            exchange.is_abandoned()
            exchange.hang_up()
        elif "id=taken" not in exchange.path:
            keep_entries(exchange)
        elif exchange.command == "PUT":
            exchange.refuse(412, "precondition-failed")
        else:
            exchange.answer(200, b"rival")

    server.keep_entries()
    keep_entries, server.script = server.script, script
    assert output_of(source, server.url, library) == ["False", "Synced()", "[]"]
