"""A client's updates of one key take turns."""

import asyncio
import itertools
import queue
import signal
import threading

import pytest
from support.programs import output_of
from support.styles import PATIENCE, PATIENT, eventually, running_loop

import akka_kv.asyncio
from akka_kv import Kv, RefusedError, UnavailableError
from akka_kv._clock import monotonic
from akka_kv._transport.key_queues import Place

from .queues import be_down, count_of, let_a_timeout_pass


def refuse_late_values(server):
    """Returns the values that are written."""
    written = []

    def script(exchange):
        if exchange.command == "GET":
            exchange.answer(200, b"old")
        elif exchange.body == b"late":
            exchange.refuse(412, "precondition-failed")
        elif exchange.body == b"down":
            be_down(exchange)
        else:
            written.append(exchange.body.decode())
            exchange.answer(201)

    server.script = script
    return written


def after_a_conflict(function):
    calls = itertools.count()
    return lambda entry: function(entry) if next(calls) else "late"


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


def test_an_update_starts_from_the_entry_of_the_one_before_unless_that_was_asked_for_before_it_joined(turn):
    has_turn, may_go_on, calls = threading.Event(), threading.Event(), itertools.count()

    def hold(entry):
        if next(calls):
            has_turn.set()
            assert may_go_on.wait(PATIENCE)
        return None if entry.text() == "first" else "never"

    second = turn.enqueue(hold)
    third = turn.enqueue(lambda entry: None if entry.text() == "first" else "never")
    turn.go_on(lambda _: "first")
    assert has_turn.wait(PATIENCE)
    recent = turn.enqueue(lambda entry: f"after {entry.text()}")
    may_go_on.set()
    assert [call.result(PATIENCE).text() for call in (second, third, recent)] == ["first", "first", "after old"]


def test_an_update_reads_for_itself_after_a_conflict_of_the_one_before(turn):
    turn.enqueue(lambda _: "late")
    third = turn.enqueue(lambda entry: f"after {entry.text()}")
    turn.go_on(lambda _: "first")
    assert third.result(PATIENCE).text() == "after old"
    turn.kv.close()


def test_what_a_function_raises_fails_no_other_update(turn):
    def fail(_):
        raise UnavailableError("of another ring")

    second = turn.enqueue(lambda _: "second")
    turn.go_on(fail)
    assert str(turn.first.exception(PATIENCE)) == "of another ring"
    assert second.result(PATIENCE).text() == "second"


def test_an_outage_fails_only_the_updates_that_have_waited_a_whole_timeout(turn):
    calls = [turn.enqueue(lambda _: "never") for _ in range(2)]
    let_a_timeout_pass(turn.queues)
    recent = turn.enqueue(lambda _: "recent")
    turn.go_on(lambda _: "down")
    assert isinstance(turn.first.exception(PATIENCE), UnavailableError)
    assert all("An earlier update of the key failed" in str(call.exception(PATIENCE)) for call in calls)
    recent.result(PATIENCE)
    assert turn.written == ["recent"]


def test_an_update_that_writes_nothing_does_not_wait(turn):
    assert turn.kv.update("a", lambda _: None).text() == "old"
    assert not turn.first.done()


def test_an_update_that_loses_goes_to_the_back(turn):
    second = turn.enqueue(lambda _: "second")
    turn.go_on(lambda _: "late")
    second.result(PATIENCE)
    turn.go_on(lambda _: "first")
    turn.first.result(PATIENCE)
    assert turn.written == ["second", "first"]


def test_a_wait_in_a_queue_that_advances_uses_up_no_time(turn, monkeypatch):
    def take_long(_):
        let_a_timeout_pass(turn.queues)
        monkeypatch.setattr("akka_kv._calls.update.monotonic", lambda: monotonic() + turn.queues.timeout)
        return "second"

    turn.enqueue(after_a_conflict(take_long))
    for value in ("late", "late", "first"):
        turn.go_on(lambda _, value=value: value)
    turn.first.result(PATIENCE)
    assert turn.written == ["second", "first"]


def test_an_update_whose_conflicts_use_up_its_time_fails_no_other(turn, monkeypatch):
    second = turn.enqueue(lambda _: "second")
    let_a_timeout_pass(turn.queues)
    monkeypatch.setattr("akka_kv._calls.update.monotonic", lambda: float("inf"))
    turn.go_on(lambda _: "late")
    assert "Other writers changed the key in all 2 attempts" in str(turn.first.exception(PATIENCE))
    assert second.result(PATIENCE).text() == "second"


@pytest.mark.parametrize("has_turn", [True, False])
def test_an_update_in_a_signal_handler_does_not_wait_for_the_one_that_it_interrupts(server, begin, has_turn):
    written = refuse_late_values(server)
    healthy, main = server.script, threading.get_ident()

    def interrupt():
        signal.pthread_kill(main, signal.SIGUSR1)
        eventually(lambda: "handler" in written)

    def script(exchange):
        if has_turn and exchange.body == b"main":
            interrupt()
        healthy(exchange)

    def interrupt_the_wait():
        eventually(lambda: count_of(queues) == 2)
        interrupt()
        ahead.leave()

    server.script = script
    with Kv(server.url, **PATIENT) as kv:
        queues = kv._ring().update_queues
        if not has_turn:
            ahead = Place(queues, "a")
            ahead.join()
            begin(interrupt_the_wait)
        previous = signal.signal(signal.SIGUSR1, lambda *_: kv.update("a", lambda _: "handler"))
        try:
            kv.update("a", after_a_conflict(lambda _: "main"))
        finally:
            signal.signal(signal.SIGUSR1, previous)
    assert written == ["handler", "main"]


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
            second = asyncio.create_task(kv.update("a", lambda _: "never"))
            third = asyncio.create_task(kv.update("a", after_a_conflict(nest)))
            await asyncio.to_thread(eventually, lambda: count_of(kv._ring().update_queues) == 3)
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
