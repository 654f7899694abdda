"""Interrupts calls at points that a seeded generator picks."""

import asyncio
import contextlib
import gc
import inspect
import itertools
import random
import signal
import sys
import threading

import pytest
from support.programs import output_of
from support.styles import PATIENCE, PATIENT, eventually

import akka_kv.asyncio
from akka_kv import Deleted, Disconnected, Kv
from akka_kv._calls.update import _is_in_turn

from .server import Server

ROUNDS = 400
# It fills a window, so that a place which stays taken holds up the next upload.
LARGE = bytes(150_000)

pytestmark = [
    # Unlike a signal handler, the profiler also raises between the creation of a coroutine and its start.
    pytest.mark.filterwarnings("ignore:coroutine .* was never awaited"),
    pytest.mark.filterwarnings("error::pytest.PytestUnhandledThreadExceptionWarning"),
]


class TimeLimitError(Exception):
    pass


class Interrupter:
    """Raises where a signal handler can: as a function begins, or when a built-in one returns."""

    def __init__(self, point):
        self.passed = 0
        self._point = point

    def is_raised_by(self, call):
        # The collector would run the finalizers of other objects, which ignore exceptions.
        with no_collections():
            try:
                sys.setprofile(self._on_event)
                call()
                sys.setprofile(None)
            except TimeLimitError:
                return True
        assert self.passed <= self._point, "the exception was swallowed"
        return False

    def _on_event(self, frame, event, argument):
        # The event for a generator may stand for its finalizer.
        is_call = event == "call" and not frame.f_code.co_flags & inspect.CO_GENERATOR
        if is_call or event == "c_return":
            self.passed += 1
            if self.passed > self._point:
                raise TimeLimitError


@contextlib.contextmanager
def no_collections():
    gc.disable()
    try:
        yield
    finally:
        gc.enable()


def interrupt_at_random(make_call, check):
    """`make_call` prepares a round, and `check` ends it."""
    chance, trial = random.Random(1), Interrupter(sys.maxsize)
    trial.is_raised_by(make_call())
    check()
    strikes = 0
    for _ in range(ROUNDS):
        strikes += Interrupter(chance.randrange(trial.passed)).is_raised_by(make_call())
        check()
    assert strikes > ROUNDS / 4


def assert_no_place_is_taken(kv):
    """Asks from another thread, which a reentrant mutex that is still taken would stop."""
    queues = [each for node in kv._ring().nodes for each in (node.queue, *map(node.uploads_of, (1, len(LARGE))))]
    loads = []
    asker = threading.Thread(target=lambda: loads.extend(queue.load for queue in queues))
    asker.daemon = True
    asker.start()
    asker.join(PATIENCE)
    assert loads == [0] * len(queues)


@pytest.mark.parametrize("is_first_call", [False, True])
def test_an_interrupted_call_raises_and_the_next_gets_its_own_answer(server, is_first_call):
    with Server() as second, contextlib.ExitStack() as stack:
        server.script = second.script = lambda exchange: exchange.answer(200, exchange.path.encode())
        clients = []

        def make_call():
            if is_first_call or not clients:
                stack.close()
                clients.append(stack.enter_context(Kv([server.url, second.url], **PATIENT)))
            return lambda: clients[-1].put("interrupted", LARGE)

        def check():
            assert_no_place_is_taken(clients[-1])
            assert clients[-1].get("next").text().endswith("next")

        interrupt_at_random(make_call, check)


def test_an_interrupted_acquisition_leaves_no_lock(server):
    entries = server.keep_entries()
    with Kv(server.url, **PATIENT) as kv:
        lock, results = kv.lock("l", ttl=3600), []

        def acquire():
            # No event of the profiler comes between the return and this assignment.
            results[:] = [lock.acquire()]

        def check():
            if results:
                results.clear()
                assert lock.is_held
                lock.release()
            assert not lock.is_held
            eventually(lambda: not entries)

        interrupt_at_random(lambda: acquire, check)


def test_an_interrupted_update_leaves_no_turn_taken(server):
    def script(exchange):
        if exchange.body == b"late":
            exchange.refuse(412, "precondition-failed")
        else:
            exchange.answer(200 if exchange.command == "GET" else 201)

    server.script = script
    with Kv(server.url, **PATIENT) as kv:

        def make_call():
            values = ["new", "late"]
            return lambda: kv.update("k", lambda _: values.pop())

        def check():
            assert not kv._ring().update_queues.lines
            assert not _is_in_turn.get()

        interrupt_at_random(make_call, check)


def test_a_release_that_has_begun_frees_the_key_even_if_it_is_interrupted(server):
    entries = server.keep_entries()
    with Kv(server.url, **PATIENT) as kv:
        lock = kv.lock("l", ttl=3600)
        for point in itertools.count(1):
            assert lock.acquire()
            is_raised = Interrupter(point).is_raised_by(lock.release)
            eventually(lambda: not entries)
            if not is_raised:
                break
    assert point > 10


def test_an_interrupted_watch_resumes_after_the_last_event_that_it_has_returned(server):
    def script(exchange):
        exchange.begin_stream()
        with contextlib.suppress(ConnectionError):
            first = int(exchange.headers.get("Last-Event-ID", 0)) + 1
            for number in range(first, first + 3):
                exchange.emit("delete", {"key": str(number)}, last_id=number)
                exchange.emit("synced")
            exchange.is_abandoned()
        exchange.hang_up()

    server.script = script
    with Kv(server.url, **PATIENT) as kv:
        for point in itertools.count():
            with kv.watch() as watch:
                events = []

                def read(watch=watch, events=events):
                    events[:] = [watch.__next__()]

                is_raised = Interrupter(point).is_raised_by(read)
                rest = (event for event in itertools.chain(events, watch) if not isinstance(event, Disconnected))
                assert next(rest) == Deleted("1")
            if not is_raised:
                break
    assert point > 10


@pytest.mark.skipif(not hasattr(signal, "SIGALRM"), reason="this system has no alarm")
def test_real_signals_leave_no_mutex_taken():
    source = """
        import contextlib, random, signal, threading
        from akka_kv._interpreter import Mutex
        mutex, chance = Mutex(), random.Random(1)
        def work():
            with mutex:
                pass
        def work_for_ever():
            while True:
                work()
        signal.signal(signal.SIGALRM, signal.default_int_handler)
        for _ in range(500):
            with contextlib.suppress(KeyboardInterrupt):
                signal.setitimer(signal.ITIMER_REAL, chance.uniform(1e-5, 2e-4))
                work_for_ever()
        other = threading.Thread(target=work, daemon=True)
        other.start()
        other.join(30)
        print(other.is_alive())
    """
    assert output_of(source) == ["False"]


@pytest.mark.skipif(not hasattr(signal, "SIGALRM"), reason="this system has no alarm")
@pytest.mark.parametrize("handler", ["ring", "functools.partial(ring, 1)", "ring_once"])
def test_the_timeout_error_of_an_alarm_is_not_taken_for_that_of_a_socket(server, handler):
    source = f"""
        import functools, signal, sys, akka_kv
        def ring(*_):
            raise TimeoutError("the alarm")
        def ring_once(number, frame):
            signal.signal(number, signal.SIG_DFL)
            ring()
        signal.signal(signal.SIGALRM, {handler})
        kv = akka_kv.Kv(sys.argv[1], timeout=600, attempt_timeout=600)
        try:
            signal.setitimer(signal.ITIMER_REAL, 0.2)
            kv.get("k")
        except TimeoutError as error:
            print(error)
    """
    assert output_of(source, server.url) == ["the alarm"]


def test_a_cancelled_call_ends_cancelled_and_the_next_gets_its_own_answer(server):
    entries = server.keep_entries()
    chance = random.Random(1)

    async def hold(kv):
        async with kv.lock("l", ttl=3600):
            pass

    async def main():
        async with akka_kv.asyncio.Kv(server.url, **PATIENT) as kv:
            await kv.put("next", "own")
            strikes = 0
            for _ in range(ROUNDS):
                call = asyncio.create_task(chance.choice([hold, lambda kv: kv.put("k", LARGE)])(kv))
                for _ in range(int(2 ** chance.uniform(0, 7))):
                    await asyncio.sleep(0)
                is_struck = call.cancel()
                strikes += is_struck
                await asyncio.wait([call], timeout=PATIENCE)
                assert call.cancelled() if is_struck else not call.exception()
                assert "/v0/entity?id=l" not in entries
                assert_no_place_is_taken(kv)
                assert (await kv.get("next")).text() == "own"
            assert strikes > ROUNDS / 10

    asyncio.run(main())
