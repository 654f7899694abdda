"""A process's calls to increment a key take turns after a conflict."""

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

from akka_kv import ConflictError, Kv, UnavailableError
from akka_kv.django import _queues
from akka_kv.django._queues import repeat_after_conflicts

from .waiting import eventually

needs_fork = pytest.mark.skipif(not hasattr(os, "fork"), reason="this system has no fork")

# Its `Slow(1)` is a delta that causes a conflict, and then keeps its incr from writing until `go_on` is set.
PROGRAM = """
import os, sys, threading, warnings
from akka_kv import RefusedError
from akka_kv.django import KvCache
warnings.simplefilter("ignore", DeprecationWarning)  # Of a fork beside threads.
cache = KvCache(sys.argv[1], {"KEY_PREFIX": sys.argv[2], "OPTIONS": {"timeout": 600, "attempt_timeout": 6000}})
cache.set("key", 0)
has_read, go_on = threading.Event(), threading.Event()
class Slow(int):
    has_lost = False
    def __radd__(self, other):
        if self.has_lost:
            has_read.set()
            go_on.wait()
        else:
            self.has_lost = True
            cache.set("key", other)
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
def ring():
    """It sends nothing, and only lends its timeouts to the queues, which then pass no call."""
    with Kv("http://unused.invalid", timeout=PATIENCE * 2, attempt_timeout=PATIENCE * 40) as kv:
        yield kv._ring()


@pytest.fixture
def counter(new_cache, proxy):
    return new_cache(proxy.url, OPTIONS={"timeout": PATIENCE * 2, "attempt_timeout": PATIENCE * 40})


@pytest.fixture
def threads():
    with ThreadPoolExecutor(16) as pool:
        yield pool


def enqueue(threads, ring, attempt):
    """Returns once the call has its place."""
    before = queued()
    future = threads.submit(repeat_after_conflicts, ring, "key", attempt)
    eventually(lambda: queued() > before or future.done())
    return future


def after_a_conflict(attempt):
    def lose():
        raise ConflictError("Another writer came first.")

    attempts = itertools.chain([lose], itertools.repeat(attempt))
    return lambda: next(attempts)()


def queued():
    return sum(map(len, list(_queues._queues.values())))


def writes_of(proxy):
    return sum(method == "PUT" for method, _, _ in proxy.forwarded)


def test_threads_that_count_on_one_key_take_turns(cache, counter, proxy, threads):
    cache.set("key", 0)

    assert sorted(threads.map(lambda _: counter.decr("key"), range(64))) == list(range(-64, 0))
    assert writes_of(proxy) < 64 * 3


def test_async_requests_that_count_on_one_key_take_turns(cache, counter, proxy):
    cache.set("key", 0)

    async def request():
        async with ThreadSensitiveContext():
            return await counter.aincr("key")

    async def requests():
        return await asyncio.gather(*(request() for _ in range(16)))

    assert sorted(asyncio.run(requests())) == list(range(1, 17))
    assert writes_of(proxy) < 16 * 3


def test_greenlets_that_come_after_a_conflict_have_none(proxy, prefix):
    source = """
calls = [gevent.spawn(cache.incr, "key", Slow(1))]
has_read.wait()
calls += [gevent.spawn(cache.incr, "key") for _ in range(15)]
gevent.spawn(go_on.set)
print([call.get() for call in calls])
"""
    assert output_of(GEVENT + PROGRAM + source, proxy.url, prefix) == [str(list(range(1, 17)))]
    assert writes_of(proxy) == 1 + 16


@pytest.mark.parametrize("name", ["incr", "touch"])
def test_a_call_does_not_wait_for_a_hung_one_that_had_no_conflict(cache, counter, proxy, threads, name):
    cache.set("key", 0)
    results = []
    proxy.faults = [lambda: results.append(threads.submit(getattr(counter, name), "key").result(PATIENCE))]

    assert getattr(counter, name)("key")
    assert results == [1]
    assert cache.get("key") == (2 if name == "incr" else 0)


def test_a_touch_waits_for_an_increment_that_has_met_a_conflict(cache, counter, threads):
    cache.set("key", 0)
    go_on = threading.Event()
    ring, key = counter.client._ring(), counter._ring_key("key", None)
    increment = threads.submit(repeat_after_conflicts, ring, key, after_a_conflict(lambda: go_on.wait(PATIENCE)))
    eventually(lambda: queued() == 1)

    touch = threads.submit(counter.touch, "key")

    eventually(lambda: queued() == 2)
    go_on.set()
    assert increment.result(PATIENCE)
    assert touch.result(PATIENCE)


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
calls = [gevent.spawn(count, Slow(10))]
has_read.wait()
calls.append(gevent.spawn(count, 1))
gevent.idle()
if child := os.fork():
    os.waitpid(child, 0)
go_on.set()
print([call.get() for call in calls])
"""
    assert output_of(GEVENT + PROGRAM + source, urls[0], prefix) == ["['closed', 'closed']", "[10, 11]"]


def test_calls_run_in_the_order_of_their_arrival_and_other_keys_do_not_wait(ring, threads):
    go_on, order = threading.Event(), []
    calls = [enqueue(threads, ring, after_a_conflict(lambda: go_on.wait(PATIENCE)))]
    calls += [enqueue(threads, ring, lambda number=number: order.append(number)) for number in range(8)]

    repeat_after_conflicts(ring, "other key", lambda: order.append("other"))
    go_on.set()
    for call in calls:
        call.result(PATIENCE)
    assert order == ["other", *range(8)]


def test_an_attempt_that_hangs_is_passed(threads):
    go_on = threading.Event()
    with Kv("http://unused.invalid", timeout=PATIENCE * 2, attempt_timeout=1) as client:
        stuck = enqueue(threads, client._ring(), after_a_conflict(lambda: go_on.wait(PATIENCE * 2)))

        enqueue(threads, client._ring(), lambda: None).result(PATIENCE)
        assert not stuck.done()
        go_on.set()


def test_a_call_waits_only_for_its_timeout(threads):
    with Kv("http://unused.invalid", timeout=0.05, attempt_timeout=PATIENCE * 40) as client:
        ring = client._ring()
        _queues._queues[ring, "key"] = [_queues._Turn()]
        call = threads.submit(repeat_after_conflicts, ring, "key", lambda: pytest.fail("it has jumped the queue"))

        with pytest.raises(UnavailableError, match=r"waited 0\.05 s .* Nothing was written"):
            call.result(PATIENCE)
        assert len(_queues._queues.pop((ring, "key"))) == 1


@pytest.mark.parametrize("error", [UnavailableError("The ring is down."), ValueError("Key 'key' not found")])
def test_after_a_failure_the_waiting_calls_and_new_ones_go_on_together(ring, threads, error):
    go_on, together = threading.Event(), threading.Barrier(4, timeout=PATIENCE)

    def fail():
        go_on.wait(PATIENCE)
        raise error

    first = enqueue(threads, ring, after_a_conflict(fail))
    calls = [enqueue(threads, ring, together.wait) for _ in range(3)]
    go_on.set()

    assert first.exception(PATIENCE) is error
    repeat_after_conflicts(ring, "key", together.wait)
    assert [call.exception(PATIENCE) for call in calls] == [None] * 3


def test_a_call_does_not_wait_for_one_that_it_has_interrupted(ring):
    served = []

    def handler():
        repeat_after_conflicts(ring, "key", after_a_conflict(lambda: served.append(queued())))

    repeat_after_conflicts(ring, "key", after_a_conflict(handler))
    assert served == [2]


def test_an_exception_at_the_start_or_end_of_any_function_blocks_no_later_call(ring, threads):
    """That is where Python runs signal handlers."""

    def run_interrupted(step):
        """Returns whether the call had that many steps. Another call queues behind it, if it gets its turn."""
        followers = []

        def follow():
            sys.setprofile(None)
            followers.append(enqueue(threads, ring, lambda: None))
            sys.setprofile(interrupt)

        def interrupt(frame, event, argument):
            nonlocal step
            if event in ("call", "c_return") and frame.f_globals["__name__"] != __name__ and (step := step - 1) == 0:
                raise Interruption

        with contextlib.suppress(Interruption):
            sys.setprofile(interrupt)
            try:
                repeat_after_conflicts(ring, "key", after_a_conflict(follow))
            finally:
                sys.setprofile(None)
        assert all(follower.exception(PATIENCE) is None for follower in followers)
        assert not _queues._queues
        return step <= 0

    steps = next(step for step in itertools.count(1) if not run_interrupted(step))
    assert steps > 20
