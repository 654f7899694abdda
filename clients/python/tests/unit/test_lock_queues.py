"""A client's waiters for one lock take turns."""

import asyncio
import itertools
import math
import queue
import threading

from support.styles import PATIENCE, PATIENT, eventually

import akka_kv.asyncio
from akka_kv import Kv, UnavailableError
from akka_kv._clock import monotonic
from akka_kv._transport.key_queues import Place

from .queues import be_down, count_of, let_a_timeout_pass


def test_an_outage_from_the_start_fails_only_the_waiters_that_have_waited_a_whole_timeout(server, begin):
    with Kv(server.url, **PATIENT) as kv:
        queues = kv._ring().lock_queues
        calls = [begin(kv.lock("l").acquire, timeout=0.001) for _ in range(3)]
        eventually(lambda: count_of(queues) == 3)
        let_a_timeout_pass(queues)
        recent = begin(kv.lock("l", ttl=3600).acquire)
        eventually(lambda: count_of(queues) == 4)
        reading = server.next()
        server.keep_entries()
        be_down(reading)
        assert all(isinstance(call.exception(PATIENCE), UnavailableError) for call in calls)
        assert recent.result(PATIENCE)


def test_a_standing_passes_to_the_newest_until_a_call_wins_or_the_last_one_leaves(server):
    with Kv(server.url) as kv:
        first, second, third, fourth = places = [Place(kv._ring().lock_queues, "l") for _ in range(4)]
        for place in places:
            place.join()
        assert (first.inherit("first"), first.end_wait(has_won=False)) == ("first", None)
        assert (fourth.inherit("fourth"), fourth.end_wait(has_won=True)) == ("first", "first")
        assert (second.inherit("second"), second.end_wait(has_won=False)) == ("second", None)
        assert third.end_wait(has_won=False) == "second"


def test_a_winner_leaves_its_standing_only_to_a_call_that_has_waited_long_enough(server):
    with Kv(server.url) as kv:
        queues = kv._ring().lock_queues
        first, second, recent = (Place(queues, "l") for _ in range(3))
        first.join()
        second.join()
        let_a_timeout_pass(queues)
        recent.join()
        assert (first.inherit("first"), first.end_wait(has_won=True, heir_wait=queues.timeout)) == ("first", None)
        assert (second.inherit("second"), second.end_wait(has_won=True, heir_wait=queues.timeout)) == ("first", "first")
        assert recent.inherit("recent") == "recent"


def test_a_waiter_that_wins_leaves_its_note_to_one_that_has_waited_too_but_behind_other_clients(server):
    notes, turns, granted = [], itertools.count(), []

    def script(exchange):
        if "next-in-line" in exchange.path and exchange.command == "GET":
            exchange.refuse(404, "not-found")
        elif "next-in-line" in exchange.path:
            notes.append(exchange.body.decode() or "removed")
            exchange.answer(201 if exchange.body else 202)
        elif notes and not granted and exchange.command == "GET":
            exchange.refuse(404, "not-found")
        elif notes and not granted:
            granted.append(f"{0xABC:016x}")
            exchange.answer(201, headers={"ETag": f'"{granted[0]}"'})
        elif exchange.command != "GET":
            exchange.refuse(412, "precondition-failed")
        elif granted and "seen=" in exchange.path:
            exchange.answer(304)
        else:
            exchange.answer(200, b"rival %d" % next(turns))

    async def main():
        async with akka_kv.asyncio.Kv(server.url, **PATIENT) as kv:
            locks = [kv.lock("l", ttl=3600) for _ in range(2)]
            first, second = (asyncio.create_task(lock.acquire()) for lock in locks)
            await asyncio.to_thread(eventually, lambda: count_of(kv._ring().lock_queues) == 2)
            let_a_timeout_pass(kv._ring().lock_queues)
            assert await first
            await asyncio.to_thread(eventually, lambda: len(set(notes)) > 1)
            assert notes[-1] == notes[0][:-16] + granted[0]
            second.cancel()
            await asyncio.wait([second])

    server.script = script
    asyncio.run(main())


def test_a_waiter_does_not_look_for_a_note_if_the_one_before_it_has_just_done_so(server, begin, monkeypatch):
    monkeypatch.setattr("akka_kv._locks.contender._LOOK_VALIDITY", 3600)

    def take_turn():
        with kv.lock("l", ttl=3600):
            pass

    with Kv(server.url, **PATIENT) as kv:
        calls = [begin(take_turn) for _ in range(3)]
        eventually(lambda: count_of(kv._ring().lock_queues) == 3)
        look = server.next()
        server.keep_entries()
        healthy, paths = server.script, [look.path]

        def script(exchange):
            paths.append(exchange.path)
            healthy(exchange)

        server.script = script
        look.refuse(404, "not-found")
        for call in calls:
            call.result(PATIENCE)
    assert [path for path in paths if "next-in-line" in path] == paths[:1]


def test_the_turn_returns_to_the_oldest_if_the_newest_gives_up_too(server):
    with Kv(server.url) as kv:
        queues = kv._ring().lock_queues
        first, patient, _, newest = places = [Place(queues, "l") for _ in range(4)]
        for place in places:
            place.join()
        first.end_wait(has_won=False)
        newest.end_wait(has_won=False)
        assert queues.lines[None, "l"].first is patient


def test_a_waiter_that_gives_up_leaves_its_note_to_the_next_and_the_last_removes_it(server):
    notes, turns = [], itertools.count()

    def script(exchange):
        if "next-in-line" in exchange.path and exchange.command == "GET":
            exchange.refuse(404, "not-found")
        elif "next-in-line" in exchange.path:
            notes.append(exchange.body or "removed")
            exchange.answer(201 if exchange.body else 202)
        elif exchange.command != "GET":
            exchange.refuse(412, "precondition-failed")
        # Only the first waiter is passed over.
        elif (turn := min(next(turns), 4)) == 4 and "seen=" in exchange.path:
            exchange.answer(304)
        else:
            exchange.answer(200, b"rival %d" % turn)

    async def give_up_after(waiter, count):
        await asyncio.to_thread(eventually, lambda: len(notes) >= count)
        waiter.cancel()
        await asyncio.wait([waiter])

    async def main():
        async with akka_kv.asyncio.Kv(server.url, **PATIENT) as kv:
            first, second = (asyncio.create_task(kv.lock("l").acquire()) for _ in range(2))
            await give_up_after(first, 1)
            await give_up_after(second, len(notes) + 2)

    server.script = script
    asyncio.run(main())
    assert (notes.count("removed"), len(set(notes))) == (1, 2)


def control_long_timeouts(ring, monkeypatch):
    """Returns an event that ends each timeout of over a day, and a queue of the waits that begin after it."""
    time_is_up, waits, wait = threading.Event(), queue.Queue(), ring.runtime.wait

    async def wait_with_early_timeout(deadline, *signals):
        if monotonic() + 86_400 < deadline < math.inf:
            assert time_is_up.wait(PATIENCE)
            return
        if time_is_up.is_set():
            waits.put(signals)
        await wait(deadline, *signals)

    monkeypatch.setattr(ring.runtime, "wait", wait_with_early_timeout)
    return time_is_up, waits


def test_the_timeout_does_not_cut_short_the_first_try_of_a_waiter_whose_turn_has_come(server, begin, monkeypatch):
    with Kv(server.url, **PATIENT) as kv:
        ring = kv._ring()
        time_is_up, waits = control_long_timeouts(ring, monkeypatch)
        ahead = Place(ring.lock_queues, "l")
        ahead.join().set()
        call = begin(kv.lock("l", ttl=3600).acquire, timeout=2 * 86_400)
        eventually(lambda: count_of(ring.lock_queues) == 2)
        ahead.end_wait(has_won=False)
        reading = server.next()
        time_is_up.set()
        waits.get(timeout=PATIENCE)
        server.keep_entries()
        reading.refuse(404, "not-found")
        assert call.result(PATIENCE)


def test_the_timeout_holds_in_an_outage_if_an_earlier_waiter_has_found_the_lock_taken(server, begin, monkeypatch):
    with Kv(server.url, **PATIENT) as kv:
        ring = kv._ring()
        time_is_up, _ = control_long_timeouts(ring, monkeypatch)
        first = begin(kv.lock("l", ttl=3600).acquire)
        server.next().refuse(404, "not-found")
        server.next("PUT").refuse(412, "precondition-failed")
        server.next().answer(200, b"rival")
        server.next().answer(200, b"rival")
        poll = server.next()
        second = begin(kv.lock("l", ttl=3600).acquire, timeout=2 * 86_400)
        eventually(lambda: count_of(ring.lock_queues) == 2)
        poll.refuse(404, "not-found")
        server.next().refuse(404, "not-found")
        server.next("PUT").answer(201)
        assert first.result(PATIENCE)

        server.next()
        time_is_up.set()
        assert second.result(PATIENCE) is False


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


def test_a_waiter_whose_poll_is_refused_reads_the_key(connect, server, begin):
    call = begin(connect(server.url).lock("l", ttl=3600).acquire)
    server.next().refuse(404, "not-found")
    server.next("PUT").refuse(412, "precondition-failed")
    server.next().answer(200, b"rival")
    server.next().answer(200, b"rival")
    poll = server.next()
    assert poll.path.startswith("/v0/watch")

    poll.refuse(503, "unavailable")

    reading = server.next()
    assert reading.path.startswith("/v0/entity")
    server.keep_entries()
    reading.refuse(404, "not-found")
    assert call.result(PATIENCE)
