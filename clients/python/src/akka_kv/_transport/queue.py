import math
import threading
from collections import OrderedDict

from .runtime import Signal

# A smaller body costs about as much as its headers, and the limit on a node's requests bounds those.
SMALL_BODY = 1024
# With the default attempt timeout, a link of 30 KB a second for each node carries this in time.
_FIRST_WINDOW = 128 * 1024
# After this long without an upload, the link may have become slower.
_MEMORY = 5.0


class Queue:
    """Admits calls in order of arrival, up to a total weight. A call that is too heavy for that goes alone."""

    def __init__(self, capacity: float) -> None:
        # A change takes effect when the next call leaves.
        self.capacity = capacity
        self.load = 0
        # When an admitted call was last served.
        self.served_at = -math.inf
        self._admitted: dict[object, int] = {}
        self._waiters: OrderedDict[object, tuple[int, Signal]] = OrderedDict()
        self._mutex = threading.RLock()

    def enter(self, call: object, weight: int) -> Signal | None:
        """Returns None if the call is admitted, or else the signal of its admission."""
        with self._mutex:
            if not self._waiters and self._admit(call, weight):
                return None
            admission = Signal()
            self._waiters[call] = (weight, admission)
            return admission

    def leave(self, call: object) -> None:
        """For a call that is admitted, waits, or was interrupted before it could enter."""
        with self._mutex:
            self.load -= self._admitted.pop(call, 0)
            self._waiters.pop(call, None)
            while self._waiters:
                first, (weight, admission) = next(iter(self._waiters.items()))
                if not self._admit(first, weight):
                    return
                del self._waiters[first]
                admission.set()

    def _admit(self, call: object, weight: int) -> bool:
        if self.load and self.load + weight > self.capacity:
            return False
        self._admitted[call] = weight
        self.load += weight
        return True


class Uplink:
    """Limits the bytes that a client uploads to one node at once.

    The window doubles with each round trip, until uploads are delayed by a tenth of the attempt timeout, or take half
    of that timeout. So uploads do not make each other time out, and small requests, such as the renewal of a lock,
    find no long backlog on the link. Nodes behind one link all see its delay, so their windows stop growing together.
    """

    def __init__(self, attempt_timeout: float) -> None:
        self._queue = Queue(_FIRST_WINDOW)
        self._attempt_timeout = attempt_timeout
        # The quickest upload, whose time is put down to distance and disks. A smaller window would not shorten it.
        self._quickest = math.inf
        self._used_at = -math.inf

    def queue_at(self, now: float) -> Queue:
        """The queue for an upload that begins now. Its weights and its capacity are bytes."""
        if self._queue.load == 0 and now - self._used_at > _MEMORY:
            self._queue.capacity = _FIRST_WINDOW
            self._quickest = math.inf
        return self._queue

    def measured(self, load: int, sent_at: float, now: float, is_served: bool) -> None:
        """`load` is the bytes that were under way when the upload began, including its own."""
        duration = now - sent_at
        self._used_at = now
        if is_served:
            self._queue.served_at = now
            self._quickest = min(self._quickest, duration)

        backlog = max(duration - self._quickest, 0)
        strain = max(backlog * 10 / self._attempt_timeout, duration * 2 / self._attempt_timeout, 0.5)
        if strain > 1:
            self._queue.capacity = min(self._queue.capacity, load / strain)
        elif is_served:
            self._queue.capacity = max(self._queue.capacity, load / strain)
