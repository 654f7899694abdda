import math
from collections import OrderedDict
from collections.abc import Callable

from .._clock import monotonic
from .._interpreter import Mutex
from .runtime import Signal
from .upload_window import Delivery, UploadWindow


class Queue:
    """Admits calls in order of arrival, while their total weight is less than its capacity.

    If a signal handler interrupts `enter` or `leave`, another `leave` puts the queue in order again.
    """

    def __init__(self, capacity: Callable[[], float]) -> None:
        # When it last moved, because a call was served.
        self.served_at = -math.inf
        self._capacity = capacity
        self._admitted: dict[object, int] = {}
        self._waiters: OrderedDict[object, tuple[int, Signal]] = OrderedDict()
        self._mutex = Mutex()

    @property
    def load(self) -> int:
        with self._mutex:
            return sum(self._admitted.values())

    @property
    def has_waiters(self) -> bool:
        return bool(self._waiters)

    @property
    def room(self) -> float:
        with self._mutex:
            return self._capacity() - self.load

    def enter(self, call: object, weight: int) -> Signal | None:
        """Returns None if the call is admitted, or else the signal of its admission."""
        with self._mutex:
            if not self._waiters and self.room > 0:
                self._admitted[call] = weight
                return None
            admission = Signal()
            self._waiters[call] = (weight, admission)
            return admission

    def leave(self, call: object) -> None:
        """For any call, even one that has not entered or has left already."""
        with self._mutex:
            self._admitted.pop(call, None)
            self._waiters.pop(call, None)
            while self._waiters:
                first, (weight, admission) = next(iter(self._waiters.items()))
                if first not in self._admitted and self.room <= 0:
                    return
                self._admitted[first] = weight
                admission.set()
                self._waiters.pop(first, None)


class UploadQueue(Queue):
    """Uploads to one node. Their weights are bytes, and the capacity is a window."""

    def __init__(self, window: UploadWindow) -> None:
        super().__init__(lambda: window.size_at(monotonic()))
        self._window = window

    def delivered(self, delivery: Delivery, now: float) -> None:
        """A larger window takes effect when the call leaves."""
        self.served_at = now
        with self._mutex:
            self._window.delivered(delivery)

    def overtaken(self, call: object, by_size: int) -> None:
        """An upload takes no more room once a later one of its size is confirmed, since its node may hang."""
        with self._mutex:
            if self._admitted.get(call, math.inf) <= by_size:
                self._admitted[call] = 0
