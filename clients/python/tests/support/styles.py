"""Lets one test drive the client of either style."""

import asyncio
import contextlib
import inspect
import threading
import time

import pytest

import akka_kv
import akka_kv.asyncio

PATIENCE = 60
STYLES = ["blocking", "asyncio"]
# Only a test that is about a timeout may run into one.
PATIENT = {"timeout": 2 * PATIENCE, "attempt_timeout": 2 * PATIENCE, "watch_idle_timeout": 2 * PATIENCE}


def eventually(condition):
    deadline = time.monotonic() + PATIENCE
    while not (result := condition()):
        assert time.monotonic() < deadline, "the condition never held"
        time.sleep(0.01)
    return result


class Blocked:
    """Presents an object of the asyncio client, which lives in another thread's loop, as a blocking one."""

    def __init__(self, target, loop):
        self._target = target
        self._loop = loop

    def __getattr__(self, name):
        member = getattr(self._target, name)
        if not inspect.ismethod(member):
            return member
        return lambda *args, **options: self._finish(member(*args, **options))

    def __enter__(self):
        return self._finish(self._target.__aenter__())

    def __exit__(self, *exception):
        return self._finish(self._target.__aexit__(*exception))

    def __iter__(self):
        return self

    def __next__(self):
        try:
            return self._finish(anext(self._target))
        except StopAsyncIteration:
            raise StopIteration from None

    def _finish(self, result):
        async def wait(awaitable):
            return await awaitable

        if inspect.isawaitable(result):
            result = asyncio.run_coroutine_threadsafe(wait(result), self._loop).result(3 * PATIENCE)
        is_asynchronous = hasattr(result, "__aenter__") or hasattr(result, "__anext__")
        return Blocked(result, self._loop) if is_asynchronous else result


@contextlib.contextmanager
def running_loop():
    loop = asyncio.new_event_loop()
    thread = threading.Thread(target=loop.run_forever, daemon=True)
    thread.start()
    yield loop
    asyncio.run_coroutine_threadsafe(loop.shutdown_asyncgens(), loop).result(PATIENCE)
    loop.call_soon_threadsafe(loop.stop)
    thread.join()
    loop.close()


@pytest.fixture(params=STYLES)
def connect(request):
    """Makes clients, and closes them after the test."""
    with contextlib.ExitStack() as stack:
        loop = stack.enter_context(running_loop()) if request.param == "asyncio" else None

        def make(urls=None, **options):
            options = PATIENT | options
            kv = Blocked(akka_kv.asyncio.Kv(urls, **options), loop) if loop else akka_kv.Kv(urls, **options)
            return stack.enter_context(kv)

        yield make
