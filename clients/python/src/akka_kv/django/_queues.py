"""A queue for each key on which this process's compare-and-set has met a conflict, so that none of its threads starves.

Every write keeps its condition, so a race for a queue can only cost a conflict. That is why there is no mutex, which a
fork or an exception from a signal handler could leave taken: single operations on a list or a dict are atomic.
"""

import contextlib
import threading
from collections.abc import Callable
from typing import TypeVar

from akka_kv import ConflictError, UnavailableError
from akka_kv._clock import monotonic
from akka_kv._runners.threads import run
from akka_kv._transport.retry import after_conflicts
from akka_kv._transport.ring import Ring
from akka_kv._transport.runtime import Signal

T = TypeVar("T")

# The share of `attempt_timeout` for which a queue waits for one attempt. The next call then runs beside it.
_PATIENCE = 1 / 20


class _Turn(Signal):
    """A call's place in a queue. It is set when the call may go on, and the others pass it once it is `due`."""

    def __init__(self) -> None:
        super().__init__()
        self.thread = threading.get_ident()
        self.due: float | None = None


# A forked process has another `Ring`, and so waits for no call of its parent.
_queues: dict[tuple[Ring, str], list[_Turn]] = {}


def repeat_after_conflicts(ring: Ring, key: str, attempt: Callable[[], T]) -> T:
    """Runs `attempt` until it raises no `ConflictError`. The client's timeout includes the waits for a turn."""
    call = _Call(ring, key)
    try:
        return call.run(attempt)
    finally:
        # Twice, since an exception from a signal handler can cut one short.
        try:
            call.leave()
        finally:
            call.leave()


class _Call:
    def __init__(self, ring: Ring, key: str) -> None:
        self._ring = ring
        self._name = (ring, key)
        self._deadline = monotonic() + ring.settings.timeout
        self._patience = ring.settings.attempt_timeout * _PATIENCE
        self._queue: list[_Turn] = []
        self._turn = _Turn()

    def run(self, attempt: Callable[[], T]) -> T:
        if queue := _queues.get(self._name):
            self._queue = queue
            queue.append(self._turn)
            self._wait()
        conflicts = 0
        while True:
            with contextlib.suppress(ConflictError):
                return self._try(attempt)
            conflicts += 1
            if _queues.get(self._name, [])[:1] == [self._turn]:
                self._pause(after_conflicts(conflicts))
            else:
                self._join_after_conflict()
            if monotonic() >= self._deadline:
                raise UnavailableError("Other writers kept the key busy until the time ran out. Nothing was written.")

    def leave(self) -> None:
        self._remove(self._turn)

    def _try(self, attempt: Callable[[], T]) -> T:
        self._turn.due = monotonic() + self._patience
        try:
            return attempt()
        except ConflictError:
            raise
        except Exception:
            # In an outage, or if the key is gone, the others must fail together, and not one after another.
            for turn in _queues.pop(self._name, []).copy():
                turn.set()
            raise

    def _pause(self, seconds: float) -> None:
        """Keeps the turn, since the other writer is not in this queue."""
        self._turn.due = monotonic() + seconds + self._patience
        run(lambda: self._ring.pause(seconds))

    def _join_after_conflict(self) -> None:
        self.leave()
        self._turn = _Turn()
        # Assigned first, so that `leave` finds a new queue even if a signal handler raises an exception here.
        self._queue = []
        self._queue = _queues.setdefault(self._name, self._queue)
        # Ahead of those that have not tried yet, which came later.
        self._queue.insert(1, self._turn)
        self._wait()

    def _wait(self) -> None:
        turn = self._turn
        # A signal handler must not wait for the call that it has interrupted.
        if any(other.thread == turn.thread and other is not turn for other in self._queue.copy()):
            return
        while (first := next(iter(self._queue[:1]), turn)) is not turn and not turn.is_set:
            now = monotonic()
            if now >= self._deadline:
                raise UnavailableError(
                    f"The call has waited {self._ring.settings.timeout:g} s for this process's other calls for its "
                    "key. Nothing was written. For a busy counter, use cache.client.add, whose keys are apart from "
                    "the cache's."
                )
            if first.due is None:
                first.due = now + self._patience
            if now >= first.due:
                self._remove(first)
            else:
                self._sleep(min(first.due, self._deadline))

    def _sleep(self, until: float) -> None:
        run(lambda: self._ring.runtime.wait(until, self._turn))

    def _remove(self, turn: _Turn) -> None:
        with contextlib.suppress(ValueError):
            self._queue.remove(turn)
        if first := self._queue[:1]:
            first[0].set()
        elif _queues.get(self._name) is self._queue:
            _queues.pop(self._name, None)
