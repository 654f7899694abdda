import math
from collections import OrderedDict

from .._clock import monotonic
from .._errors import UnavailableError, restate
from .._interpreter import Mutex
from .runtime import Runtime, Signal, Signals


class _Line:
    def __init__(self) -> None:
        self.places: OrderedDict[Place, None] = OrderedDict()
        self.has_reached_ring = Signal()

    @property
    def first(self) -> "Place | None":
        return next(iter(self.places), None)


class KeyQueues:
    """Lets a client's calls for one key take turns, in order of arrival. Racing, n of them need about n² requests.

    A key has a queue only while calls are in it. A turn grants nothing: the ring still judges each write. Each event
    loop has queues of its own, since a loop that stands still would hold up the others.

    Attributes:
        call: What the calls are, for the error.
        timeout: How long a turn lasts after `Place.begin_callback`.
    """

    def __init__(self, call: str, runtime: Runtime, timeout: float) -> None:
        self.call = call
        self.runtime = runtime
        self.timeout = timeout
        self.lines: dict[tuple[object, str], _Line] = {}
        self.mutex = Mutex()


class Place:
    """A call's place in a queue. If a signal handler interrupts a method, `leave` puts the queue in order again."""

    def __init__(self, queues: KeyQueues, key: str) -> None:
        self._queues = queues
        self._key = (queues.runtime.event_loop(), key)
        self._turn = Signal()
        self._has_joined = False
        self._failure: UnavailableError | None = None
        self._expires_at = math.inf

    @property
    def has_queue(self) -> bool:
        return self._key in self._queues.lines

    def join(self) -> Signal:
        """Returns the queue's signal that the ring has answered one of its calls."""
        self._has_joined = True
        with self._queues.mutex:
            line = self._queues.lines.setdefault(self._key, _Line())
            line.places[self] = None
            if line.first is self:
                self._turn.set()
            return line.has_reached_ring

    async def wait(self, signals: Signals) -> None:
        """Returns when the turn has come, or one of the signals is set. Raises after an earlier `fail_others`."""
        while not any(signal.is_set for signal in (self._turn, *signals)):
            await self._queues.runtime.wait(self._end_expired_turn(), self._turn, *signals)
        if self._failure:
            raise restate(UnavailableError, f"An earlier {self._queues.call} failed.", self._failure)

    def begin_callback(self) -> None:
        """A user's function that outlasts the timeout loses its turn, since it may be waiting for a later one."""
        self._expires_at = monotonic() + self._queues.timeout

    def end_callback(self) -> None:
        self._expires_at = math.inf

    def fail_others(self, error: UnavailableError) -> None:
        """Ends the waits behind this call, whose timeouts would otherwise add up."""
        with self._queues.mutex:
            line = self._queues.lines.get(self._key)
            if line and line.first is self:
                for other in list(line.places)[1:]:
                    other._failure = error
                    other._turn.set()

    def leave(self) -> None:
        """Passes the turn on. For any call, even one that has not joined or has left already."""
        if not self._has_joined:
            return
        with self._queues.mutex:
            if line := self._queues.lines.get(self._key):
                line.places.pop(self, None)
                if first := line.first:
                    first._turn.set()
                else:
                    self._queues.lines.pop(self._key, None)

    def _end_expired_turn(self) -> float:
        """Returns the first moment at which a turn can expire. The waiters check that, since threads have no timers."""
        with self._queues.mutex:
            now, first = monotonic(), self._queues.lines[self._key].first or self
            if first._expires_at <= now:
                first.leave()
            return min(first._expires_at, now + self._queues.timeout)
