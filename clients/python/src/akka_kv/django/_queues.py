"""A queue for each key that this process is changing by compare-and-set, so that its threads do not starve each other.

Every write keeps its condition, so a race for a queue can only cost a conflict. That is why there is no mutex, which a
fork or an exception from a signal handler could leave taken: single operations on a list or a dict are atomic.
"""

import contextlib
import itertools
import threading
from collections.abc import Callable
from typing import TypeVar

from akka_kv import Kv, KvError, RefusedError, UnavailableError
from akka_kv._clock import monotonic
from akka_kv._runners.threads import run
from akka_kv._transport.ring import Ring
from akka_kv._transport.runtime import Signal

T = TypeVar("T")


class _Turn(Signal):
    """A call's place in a queue. It is set when the call may go on."""

    def __init__(self) -> None:
        super().__init__()
        self.thread = threading.get_ident()


# A forked process has another `Ring`, and so waits for no call of its parent.
_queues: dict[tuple[Ring, str], list[_Turn]] = {}


def in_turn(client: Kv, key: str, call: Callable[[float], T]) -> T:
    """Runs `call` after the earlier calls for the key, and passes it the deadline, which includes that wait."""
    ring = client._ring()
    deadline = monotonic() + ring.settings.timeout
    turn = _Turn()
    queue: list[_Turn] = []
    try:
        queue = _queues.setdefault((ring, key), queue)
        queue.append(turn)
        _wait(ring, queue, turn, deadline)
        try:
            return call(deadline)
        except KvError:
            # In an outage, the others must fail together, and not one after another.
            for waiting in queue.copy():
                waiting.set()
            raise
    finally:
        # Twice, since an exception from a signal handler can cut one short.
        try:
            _leave((ring, key), queue, turn)
        finally:
            _leave((ring, key), queue, turn)


def _wait(ring: Ring, queue: list[_Turn], turn: _Turn, deadline: float) -> None:
    ahead = list(itertools.takewhile(lambda other: other is not turn, queue.copy()))
    # A signal handler must not wait for the call that it has interrupted.
    if not ahead or any(other.thread == turn.thread for other in ahead):
        return
    run(lambda: ring.runtime.wait(deadline, turn))
    # Unlike threads, gevent's greenlets go on in a forked process, where the call would apply a second time.
    if ring.is_inherited:
        raise RefusedError("The call began before a fork, and stays with the parent.", code="closed")
    if not turn.is_set:
        # Their time has run out too, and one that never ends must not block the key for good.
        for other in ahead:
            _remove(queue, other)
        raise UnavailableError(
            f"The call has waited {ring.settings.timeout:g} s for this process's earlier calls for its key. "
            "Nothing was written. For a busy counter, use cache.client.add."
        )


def _leave(name: tuple[Ring, str], queue: list[_Turn], turn: _Turn) -> None:
    _remove(queue, turn)
    if first := queue[:1]:
        first[0].set()
    elif _queues.get(name) is queue:
        _queues.pop(name, None)


def _remove(queue: list[_Turn], turn: _Turn) -> None:
    with contextlib.suppress(ValueError):
        queue.remove(turn)
