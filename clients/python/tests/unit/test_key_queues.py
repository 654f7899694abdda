"""A client's updates of one key, and its waiters for one lock, take turns."""

import asyncio
import itertools
import queue
import threading

import pytest
from support.programs import output_of
from support.styles import PATIENCE, PATIENT, eventually, running_loop

import akka_kv.asyncio
from akka_kv import Kv, RefusedError, UnavailableError


def be_down(exchange):
    """No call has time for the pause, so it fails at once."""
    body = {"type": "urn:akka-kv:problem:not-enough-replicas", "status": 504, "outcome": "not-applied"}
    exchange.answer(504, body, {"Retry-After": 3600})


def refuse_late_values(server):
    """Returns the values that are written."""
    written = []

    def script(exchange):
        if exchange.command == "GET":
            exchange.answer(200, b"old")
        elif exchange.body == b"late":
            exchange.refuse(412, "precondition-failed")
        else:
            written.append(exchange.body.decode())
            exchange.answer(201)

    server.script = script
    return written


def after_a_conflict(function):
    calls = itertools.count()
    return lambda entry: function(entry) if next(calls) else "late"


def count_of(queues):
    with queues.mutex:
        return sum(len(line.places) for line in queues.lines.values())


class TakenTurn:
    """A client with an update of "a" that has had a conflict, and keeps its turn until `go_on` gives it a function."""

    def __init__(self, server, kv, begin):
        self.kv, self.written, self._begin = kv, refuse_late_values(server), begin
        self.queues = kv._ring().update_queues
        has_turn, functions = threading.Event(), queue.Queue()
        self.go_on = functions.put

        def wait(entry):
            has_turn.set()
            return functions.get(timeout=PATIENCE)(entry)

        self.first = begin(kv.update, "a", after_a_conflict(wait))
        assert has_turn.wait(PATIENCE)

    def enqueue(self, function):
        count = count_of(self.queues)
        call = self._begin(self.kv.update, "a", function)
        eventually(lambda: count_of(self.queues) > count)
        return call


@pytest.fixture
def turn(server, begin):
    with Kv(server.url, **PATIENT) as kv:
        taken = TakenTurn(server, kv, begin)
        yield taken
        taken.go_on(lambda _: None)
        eventually(lambda: not taken.queues.lines)


def test_updates_wait_in_order_and_not_for_another_key(turn):
    calls = [turn.enqueue(lambda _: "second"), turn.enqueue(lambda _: "third")]
    turn.kv.update("b", lambda _: "other")
    turn.go_on(lambda _: "first")
    assert [call.result(PATIENCE).text() for call in calls] == ["second", "third"]
    assert turn.written == ["other", "first", "second", "third"]


def test_what_a_function_raises_fails_no_other_update(turn):
    def fail(_):
        raise UnavailableError("of another ring")

    second = turn.enqueue(lambda _: "second")
    turn.go_on(fail)
    assert str(turn.first.exception(PATIENCE)) == "of another ring"
    assert second.result(PATIENCE).text() == "second"


def test_an_outage_fails_the_waiting_updates_at_once_and_no_later_one(server, turn):
    calls = [turn.enqueue(lambda _: "never") for _ in range(3)]
    healthy, server.script = server.script, be_down
    turn.go_on(lambda _: "first")
    assert isinstance(turn.first.exception(PATIENCE), UnavailableError)
    assert all("An earlier update of the key failed" in str(call.exception(PATIENCE)) for call in calls)

    server.script = healthy
    turn.kv.update("a", lambda _: "later")
    assert turn.written == ["later"]


def test_an_update_within_a_function_does_not_wait_for_it(turn):
    turn.go_on(lambda _: turn.kv.update("a", lambda _: "inner") and "outer")
    turn.first.result(PATIENCE)
    assert turn.written == ["inner", "outer"]


def test_closing_the_client_ends_the_waiting_updates(turn):
    second = turn.enqueue(lambda _: "never")
    turn.kv.close()
    assert isinstance(second.exception(PATIENCE), RefusedError)


def test_a_function_that_outlasts_the_timeout_loses_its_turn(server, begin):
    with Kv(server.url, **PATIENT) as kv:
        kv._ring().update_queues.timeout = 0.05
        turn = TakenTurn(server, kv, begin)
        kv.update("a", lambda _: "second")
        turn.go_on(lambda _: "first")
        turn.first.result(PATIENCE)
        assert (turn.written, turn.queues.lines) == (["second", "first"], {})


def test_cancelled_tasks_pass_their_turns_on_and_a_nested_update_needs_none(server):
    written = refuse_late_values(server)

    async def main():
        has_turn = asyncio.Event()

        async def hang(_):
            has_turn.set()
            await asyncio.Event().wait()

        async def nest(_):
            await asyncio.create_task(kv.update("a", lambda _: "inner"))
            return "outer"

        async with akka_kv.asyncio.Kv(server.url, **PATIENT) as kv:
            first = asyncio.create_task(kv.update("a", after_a_conflict(hang)))
            await has_turn.wait()
            second, third = (asyncio.create_task(kv.update("a", function)) for function in (lambda _: "never", nest))
            await asyncio.sleep(0)
            assert count_of(kv._ring().update_queues) == 3
            second.cancel()
            first.cancel()
            await asyncio.wait_for(third, PATIENCE)
            assert not kv._ring().update_queues.lines

    asyncio.run(main())
    assert written == ["inner", "outer"]


def test_an_event_loop_that_stands_still_holds_up_no_other(server):
    written = refuse_late_values(server)
    kv = akka_kv.asyncio.Kv(server.url, **PATIENT)
    has_turn, may_go_on = threading.Event(), threading.Event()

    def block(_):
        has_turn.set()
        assert may_go_on.wait(PATIENCE)
        return "first"

    with running_loop() as loop:
        first = asyncio.run_coroutine_threadsafe(kv.update("a", after_a_conflict(block)), loop)
        assert has_turn.wait(PATIENCE)
        asyncio.run(kv.update("a", lambda _: "second"))
        may_go_on.set()
        first.result(PATIENCE)
    assert written == ["second", "first"]


@pytest.mark.parametrize("library", ["gevent.monkey", "eventlet"])
def test_green_threads_take_turns(server, library):
    source = """
        import importlib, sys, time, warnings
        warnings.simplefilter("ignore")  # eventlet says that it is deprecated.
        library = importlib.import_module(sys.argv[2])
        (getattr(library, "patch_all", None) or library.monkey_patch)()
        import threading, akka_kv
        with akka_kv.Kv(sys.argv[1], timeout=600, attempt_timeout=600) as kv:
            second = threading.Thread(target=kv.update, args=("a", lambda _: "second"))
            values = iter(["late", "first"])
            def change(_):
                if (value := next(values)) == "first":
                    second.start()
                    while len(kv._ring().update_queues.lines[None, "a"].places) < 2:
                        time.sleep(0)
                return value
            kv.update("a", change)
            second.join()
    """
    written = refuse_late_values(server)
    output_of(source, server.url, library)
    assert written == ["first", "second"]


def test_the_waiters_for_a_lock_fail_together_if_the_ring_is_unavailable_from_the_start(server, begin):
    with Kv(server.url, **PATIENT) as kv:
        calls = [begin(kv.lock("l").acquire, timeout=0.001) for _ in range(4)]
        eventually(lambda: count_of(kv._ring().lock_queues) == 4)
        be_down(server.next())
        assert all(isinstance(call.exception(PATIENCE), UnavailableError) for call in calls)
        assert (server.seen, kv._ring().lock_queues.lines) == (["GET"], {})


def test_a_waiter_behind_another_sends_nothing_and_keeps_its_own_timeout(connect, server, begin):
    kv = connect(server.url)
    first = begin(kv.lock("l", ttl=3600).acquire)
    server.next().refuse(404, "not-found")
    server.next("PUT").refuse(412, "precondition-failed")
    server.next().answer(200, b"rival")
    reading = server.next()

    assert not kv.lock("l").acquire(timeout=0.05)
    assert len(server.seen) == 4

    server.keep_entries()
    reading.refuse(404, "not-found")
    assert first.result(PATIENCE)
