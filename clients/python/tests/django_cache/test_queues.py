"""A process's calls for one key take turns."""

import asyncio
import contextlib
import itertools
import os
import sys
import threading
from concurrent.futures import ThreadPoolExecutor

import pytest
from asgiref.sync import ThreadSensitiveContext
from support.programs import output_of
from support.styles import PATIENCE

from akka_kv import Kv, UnavailableError
from akka_kv.django import _queues
from akka_kv.django._queues import in_turn

from .waiting import eventually

needs_fork = pytest.mark.skipif(not hasattr(os, "fork"), reason="this system has no fork")

# Its `Slow(1)` is a delta that keeps its incr between the read and the write until `go_on` is set.
PROGRAM = """
import os, sys, threading, warnings
from akka_kv import RefusedError
from akka_kv.django import KvCache
warnings.simplefilter("ignore", DeprecationWarning)  # Of a fork beside threads.
cache = KvCache(sys.argv[1], {"KEY_PREFIX": sys.argv[2], "OPTIONS": {"timeout": 600, "attempt_timeout": 60}})
cache.set("key", 0)
has_read, go_on = threading.Event(), threading.Event()
class Slow(int):
    def __radd__(self, other):
        has_read.set()
        go_on.wait()
        return other + int(self)
"""
GEVENT = "import gevent.monkey; gevent.monkey.patch_all()"


class Interruption(BaseException):
    pass


@pytest.fixture(autouse=True)
def _no_queue_is_left():
    yield
    assert not _queues._queues


@pytest.fixture
def client():
    """It sends nothing, and only lends its timeout to the queues."""
    with Kv("http://unused.invalid", timeout=PATIENCE * 2) as kv:
        yield kv


@pytest.fixture
def threads():
    with ThreadPoolExecutor(16) as pool:
        yield pool


def enqueue(threads, client, call):
    """Returns once the call has its place."""
    before = queued()
    future = threads.submit(in_turn, client, "key", lambda deadline: call())
    eventually(lambda: queued() > before or future.done())
    return future


def queued():
    return sum(map(len, list(_queues._queues.values())))


def writes_of(proxy):
    return sum(method == "PUT" for method, _, _ in proxy.forwarded)


def test_threads_that_count_and_touch_one_key_have_no_conflict(cache, faulty, proxy, threads):
    cache.set("key", 0)

    def count(_):
        assert faulty.touch("key")
        return faulty.decr("key")

    assert sorted(threads.map(count, range(32))) == list(range(-32, 0))
    assert writes_of(proxy) == 64


def test_async_requests_that_count_on_one_key_have_no_conflict(cache, faulty, proxy):
    cache.set("key", 0)

    async def request():
        async with ThreadSensitiveContext():
            return await faulty.aincr("key")

    async def requests():
        return await asyncio.gather(*(request() for _ in range(16)))

    assert sorted(asyncio.run(requests())) == list(range(1, 17))
    assert writes_of(proxy) == 16


def test_greenlets_that_count_on_one_key_have_no_conflict(proxy, prefix):
    source = """
print(sorted(call.get() for call in [gevent.spawn(cache.incr, "key") for _ in range(16)]))
"""
    assert output_of(GEVENT + PROGRAM + source, proxy.url, prefix) == [str(list(range(1, 17)))]
    assert writes_of(proxy) == 16


@needs_fork
def test_a_forked_process_does_not_wait_for_a_thread_of_its_parent(urls, prefix):
    source = """
threading.Thread(target=lambda: print(cache.incr("key", Slow(10)))).start()
has_read.wait()
if not os.fork():
    print(cache.incr("key"))
    os._exit(0)
os.wait()
go_on.set()
"""
    assert output_of(PROGRAM + source, urls[0], prefix) == ["1", "11"]


@needs_fork
def test_a_greenlet_that_waits_during_a_fork_counts_only_in_the_parent(urls, prefix):
    source = """
def count(delta):
    try:
        return cache.incr("key", delta)
    except RefusedError as error:
        return error.code
calls = [gevent.spawn(count, Slow(10)), gevent.spawn(count, 1)]
has_read.wait()
if child := os.fork():
    os.waitpid(child, 0)
go_on.set()
print([call.get() for call in calls])
"""
    assert output_of(GEVENT + PROGRAM + source, urls[0], prefix) == ["['closed', 'closed']", "[10, 11]"]


def test_calls_run_in_the_order_of_their_arrival_and_other_keys_do_not_wait(client, threads):
    go_on, order = threading.Event(), []
    calls = [enqueue(threads, client, lambda: go_on.wait(PATIENCE))]
    calls += [enqueue(threads, client, lambda number=number: order.append(number)) for number in range(8)]

    assert in_turn(client, "other key", lambda deadline: order.copy()) == []
    go_on.set()
    for call in calls:
        call.result(PATIENCE)
    assert order == list(range(8))


def test_a_call_waits_only_for_its_timeout_and_then_frees_the_key(threads):
    go_on = threading.Event()
    with Kv("http://unused.invalid", timeout=0.05) as client:
        stuck = enqueue(threads, client, lambda: go_on.wait(PATIENCE))

        with pytest.raises(UnavailableError, match=r"waited 0\.05 s .* Nothing was written"):
            in_turn(client, "key", lambda deadline: pytest.fail("it has jumped the queue"))
        assert in_turn(client, "key", lambda deadline: "served") == "served"
        assert not stuck.done()
        go_on.set()


def test_after_a_failure_the_waiting_calls_go_on_together(client, threads):
    go_on, together = threading.Event(), threading.Barrier(3, timeout=PATIENCE)

    def fail():
        go_on.wait(PATIENCE)
        raise UnavailableError("The ring is down.")

    enqueue(threads, client, fail)
    calls = [enqueue(threads, client, together.wait) for _ in range(3)]
    go_on.set()

    assert sorted(call.result() for call in calls) == [0, 1, 2]


def test_a_call_does_not_wait_for_one_that_it_has_interrupted(client):
    assert in_turn(client, "key", lambda _: in_turn(client, "key", lambda _: "served")) == "served"


def test_an_exception_at_the_start_or_end_of_any_function_blocks_no_later_call(client, threads):
    """That is where Python runs signal handlers."""

    def run_interrupted(step):
        """Returns whether the call had that many steps. Another call queues behind it, if it gets its turn."""
        followers = []

        def follow(deadline):
            sys.setprofile(None)
            followers.append(enqueue(threads, client, lambda: "served"))
            sys.setprofile(interrupt)

        def interrupt(frame, event, argument):
            nonlocal step
            if event in ("call", "c_return") and frame.f_globals["__name__"] != __name__ and (step := step - 1) == 0:
                raise Interruption

        with contextlib.suppress(Interruption):
            sys.setprofile(interrupt)
            try:
                in_turn(client, "key", follow)
            finally:
                sys.setprofile(None)
        assert all(follower.result(PATIENCE) == "served" for follower in followers)
        assert not _queues._queues
        return step <= 0

    steps = next(step for step in itertools.count(1) if not run_interrupted(step))
    assert steps > 20
