import asyncio
import signal
import sys
import threading

import pytest
from support.programs import program
from support.styles import PATIENCE, PATIENT, eventually

import akka_kv
from akka_kv import LockLostError, RefusedError
from akka_kv._calls import entity
from akka_kv._runners.tasks import TaskRuntime
from akka_kv._runners.threads import run
from akka_kv._transport.call import send
from akka_kv._transport.ring import Ring
from akka_kv.asyncio import Kv

from .server import VERSION

# The handler tells the test when the signal has arrived.
PRELUDE = """
import asyncio, signal, sys, akka_kv, akka_kv.asyncio
def interrupt(*_):
    print("interrupted")
    raise KeyboardInterrupt
signal.signal(signal.SIGINT, interrupt)
"""
HOLDERS = {
    "blocking": """
with akka_kv.Kv(sys.argv[1], timeout=600, attempt_timeout=600).lock("l", ttl=3600) as lock:
    lock.wait_lost()
""",
    "asyncio": """
async def main():
    # Between tasks, as with asyncio's own handler. An exception inside the task that writes would end that task.
    asyncio.get_running_loop().add_signal_handler(signal.SIGINT, interrupt)
    async with akka_kv.asyncio.Kv(sys.argv[1], timeout=600, attempt_timeout=600).lock("l", ttl=3600) as lock:
        await lock.wait_lost()
asyncio.run(main())
""",
}


def claim_at(server):
    server.next().refuse(404, "not-found")
    return server.next("PUT")


def expect_removal(server):
    removal = server.next("DELETE")
    assert removal.headers["If-Match"] == f'"{VERSION}"'
    removal.answer(202)


@pytest.mark.skipif(sys.platform == "win32", reason="Windows cannot send SIGINT to one process")
@pytest.mark.parametrize("style", HOLDERS)
def test_ctrl_c_during_the_acquiring_write_leaves_no_lock(server, style):
    with program(PRELUDE + HOLDERS[style], server.url) as process:
        claim = claim_at(server)
        process.send_signal(signal.SIGINT)
        assert process.stdout.readline() == "interrupted\n"
        claim.answer(201)
        expect_removal(server)
        assert process.communicate(timeout=PATIENCE)[1].endswith("KeyboardInterrupt\n")


@pytest.mark.parametrize("interruption", [KeyboardInterrupt, SystemExit])
@pytest.mark.parametrize("moment", ["after PUT", "before DELETE"])
def test_an_interruption_inside_the_worker_leaves_no_lock(server, monkeypatch, moment, interruption):
    entries = server.keep_entries()
    struck = []
    exchange = TaskRuntime.exchange

    def reach(point):
        """Raises once, as a signal handler does in whichever task is running."""
        if point == moment and not struck:
            struck.append(asyncio.current_task())
            assert entries
            raise interruption

    async def interrupted_exchange(runtime, message, deadline, stops):
        reach(f"before {message.method}")
        answer = await exchange(runtime, message, deadline, stops)
        reach(f"after {message.method}")
        return answer

    async def main():
        async with Kv(server.url, **PATIENT) as kv, kv.lock("l", ttl=3600):
            pass

    monkeypatch.setattr(TaskRuntime, "exchange", interrupted_exchange)
    monkeypatch.setattr("akka_kv._locks.acquisition.WITHDRAWAL_TIMEOUT", PATIENCE)
    with pytest.raises(interruption):
        asyncio.run(main())
    assert isinstance(struck[0].exception(), interruption)
    assert entries == {}


@pytest.mark.parametrize("cancellations", [1, 5])
def test_a_cancellation_during_the_acquiring_write_leaves_no_lock(server, begin, cancellations):
    async def main():
        acquiring = asyncio.create_task(Kv(server.url, **PATIENT).lock("l", ttl=3600).acquire())
        claim = await asyncio.to_thread(claim_at, server)
        for _ in range(cancellations):
            acquiring.cancel()
            await asyncio.sleep(0)
        claim.answer(201)
        await asyncio.wait([acquiring])
        return acquiring.cancelled()

    run = begin(asyncio.run, main())
    # The test must not take the requests that `claim_at` waits for.
    eventually(lambda: "DELETE" in server.seen)
    expect_removal(server)
    assert run.result(PATIENCE)


def test_a_claim_without_an_answer_is_taken_back_when_the_client_closes(connect, server, begin):
    kv = connect(server.url)
    acquiring = begin(kv.lock("l", ttl=3600).acquire)
    claim = claim_at(server)
    claim.hang_up()
    reading = server.next()
    begin(kv.close)
    assert reading.is_abandoned()
    server.next().answer(200, claim.body)
    expect_removal(server)
    assert acquiring.exception(PATIENCE).code == "closed"


def test_a_holder_is_told_while_its_renewals_hang(connect, server):
    losses = []
    lock = connect(server.url).lock(
        "l", ttl=3600, safety_margin=3598, renew_interval=0.1, on_lost=lambda: losses.append(1)
    )

    def script(exchange):
        if lock.is_held:
            exchange.is_abandoned()
            exchange.hang_up()
        elif exchange.command == "GET":
            exchange.refuse(404, "not-found")
        else:
            exchange.answer(202)

    server.script = script
    with pytest.raises(LockLostError, match="no node renewed it"), lock:
        assert lock.wait_lost(PATIENCE)
    assert eventually(lambda: losses) == [1]


def test_a_refused_acquire_leaves_alone_the_thread_that_came_first(server, monkeypatch):
    server.keep_entries()
    with akka_kv.Kv(server.url, **PATIENT) as kv:
        lock = kv.lock("l", ttl=3600)

        def let_another_come_first():
            monkeypatch.undo()
            assert lock.acquire()
            return "host"

        monkeypatch.setattr("socket.gethostname", let_another_come_first)
        with pytest.raises(RuntimeError, match="not yet released"):
            lock.acquire()
        assert lock.is_held


def test_on_lost_may_be_a_coroutine_function(connect, server):
    losses = []

    async def on_lost():
        await asyncio.sleep(0)
        losses.append("lost")

    server.keep_entries()
    kv = connect(server.url)
    assert kv.lock("l", ttl=3600, on_lost=on_lost).acquire()
    kv.close()
    assert eventually(lambda: losses) == ["lost"]


def test_an_asynchronous_on_lost_may_close_the_client(server):
    async def main():
        kv, is_closed = Kv(server.url, **PATIENT), asyncio.Event()

        async def on_lost():
            await kv.close()
            is_closed.set()

        assert await kv.lock("l", ttl=3600, renew_interval=0.01, on_lost=on_lost).acquire()
        server.script = lambda exchange: exchange.refuse(403, "forbidden")
        await asyncio.wait_for(is_closed.wait(), PATIENCE)

    server.keep_entries()
    asyncio.run(main())


def test_a_renewer_that_survives_a_fork_ends_in_silence(server, monkeypatch):
    server.script = lambda exchange: (
        exchange.refuse(404, "not-found") if exchange.command == "GET" else exchange.answer()
    )
    losses = []
    others = set(threading.enumerate())
    with akka_kv.Kv(server.url, **PATIENT) as kv:
        lock = kv.lock("k", ttl=3600, renew_interval=0.01, on_lost=lambda: losses.append("lost"))
        assert lock.acquire()
        ring = kv._ring()
        monkeypatch.setattr(Ring, "is_inherited", property(lambda each: each is ring))
        eventually(lambda: all(thread.name != "akka-kv" for thread in set(threading.enumerate()) - others))
    assert losses == []


def test_a_ring_that_survives_a_fork_sends_nothing(server, monkeypatch):
    server.script = lambda exchange: exchange.answer()
    with akka_kv.Kv(server.url, **PATIENT) as kv:
        ring = kv._ring()
        monkeypatch.setattr(Ring, "is_inherited", property(lambda each: each is ring))
        with pytest.raises(RefusedError, match="before a fork"):
            run(lambda: send(ring, entity.get("k")))
    assert server.seen == []
