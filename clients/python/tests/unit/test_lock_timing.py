"""Runs a lock in virtual time, with neither threads nor sockets."""

import json
import random
import sys

import pytest

import akka_kv
from akka_kv import LockLostError
from akka_kv._runners.threads import run
from akka_kv._transport.runtime import Answer, BrokenExchangeError

from .server import VERSION, problem

RIVAL_TURN = 0.1


class ContendedRing:
    """A runtime in which rivals take turns with a lock until a note is written. The note's delete is never answered.

    The first renewal succeeds, and then the key is deleted. That ends the worker, which runs inside `spawn`.
    """

    def __init__(self, write_time):
        self.now = 1000.0
        self.events = []
        self._write_time = write_time

    def spawn(self, work, stop=None):
        run(work)

    def event_loop(self):
        return None

    async def wait(self, deadline, *signals):
        if not any(signal.is_set for signal in signals):
            self.now = max(self.now, deadline)

    async def close(self):
        pass

    async def exchange(self, message, deadline, stops):
        if message.target == "/health/ready":
            status, body = 200, b""
        elif "next-in-line" in message.target:
            status, body = self._serve_note(message, deadline)
        else:
            status, body = self._serve_lock(message, deadline)
        return Answer(message.url, status, {"ETag": f'"{VERSION}"'}, body)

    def _serve_note(self, message, deadline):
        if message.method == "GET":
            return refusal(404, "not-found")
        if message.method == "PUT":
            self.events.append("got in line")
            return 201, b""
        self.events.append("tried to leave")
        self.now = deadline
        raise BrokenExchangeError("no answer in time")

    def _serve_lock(self, message, deadline):
        has_rival = "got in line" not in self.events
        if message.method == "GET" and has_rival:
            self._spend(RIVAL_TURN, deadline)
            return 200, f"rival at {self.now}".encode()
        if message.method == "GET":
            return refusal(404, "not-found")
        if message.method == "DELETE":
            return 202, b""
        if has_rival or "renewed" in self.events:
            return refusal(412, "precondition-failed")
        self._spend(self._write_time, deadline)
        self.events.append("renewed" if "If-Match" in message.headers else "claimed")
        return 201, b""

    def _spend(self, duration, deadline):
        self.now = min(self.now + duration, deadline)
        if self.now == deadline:
            raise BrokenExchangeError("no answer in time")


def refusal(status, code):
    return status, json.dumps(problem(status, code)).encode()


# With a ttl of 1 s, a holder may act for 0.8 s, and a write must take less than half of that.
@pytest.mark.parametrize("write_time", [0, 0.2, 0.39])
def test_a_hanging_delete_of_the_note_leaves_time_for_the_first_renewal(monkeypatch, write_time):
    ring = ContendedRing(write_time)
    monkeypatch.setattr(akka_kv.Kv, "_runtime", staticmethod(lambda settings: ring))
    monkeypatch.setattr("akka_kv._transport.retry.chance", random.Random(1))
    for name, module in sys.modules.copy().items():
        if name.startswith("akka_kv.") and hasattr(module, "monotonic"):
            monkeypatch.setattr(module, "monotonic", lambda: ring.now)

    with akka_kv.Kv("http://ring") as kv, pytest.raises(LockLostError) as loss, kv.lock("l", ttl=1):
        pass

    assert ring.events == ["got in line", "claimed", "tried to leave", "renewed"]
    assert loss.match("its key was changed")
