import math
from collections import OrderedDict
from typing import Any, NamedTuple, TypeVar

from .._clock import monotonic
from .._entry import Entry
from .._errors import UnavailableError, restate
from .._interpreter import Mutex
from .runtime import Runtime, Signal, Signals

T = TypeVar("T")


class Sighting(NamedTuple):
    """The state that the key had at some moment after `asked_at`."""

    entry: Entry | None
    asked_at: float


class _Line:
    def __init__(self) -> None:
        self.places: OrderedDict[Place, None] = OrderedDict()
        self.has_reached_ring = Signal()
        self.standing: Any = None
        self.sighting: Sighting | None = None
        self.advanced_at = -math.inf
        self.looked_at = -math.inf
        self.taken_at = -math.inf

    @property
    def first(self) -> "Place | None":
        return next(iter(self.places), None)


class KeyQueues:
    """Lets a client's calls for one key take turns, in order of arrival. Racing, n of them need about n² requests.

    A key has a queue only while calls are in it. A turn grants nothing: the ring still judges each write. Each event
    loop has queues of its own, since a loop that stands still would hold up the others.

    Attributes:
        call: What the calls are, for the error.
        timeout: That of a call, and how long a turn lasts after `Place.begin_callback`.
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
        self._joined_at = math.inf
        self._failure: UnavailableError | None = None
        self._expires_at = math.inf
        self._is_out_of_order = False

    @property
    def has_queue(self) -> bool:
        return self._key in self._queues.lines

    def join(self) -> Signal:
        """Goes to the back, also from the front. Returns the queue's signal that the ring has answered a call of it."""
        with self._queues.mutex:
            self._joined_at = monotonic()
            self._turn = Signal()
            line = self._queues.lines.setdefault(self._key, _Line())
            line.places[self] = None
            line.places.move_to_end(self)
            (line.first or self)._turn.set()
            return line.has_reached_ring

    async def wait(self, signals: Signals) -> None:
        """Returns when the turn has come, or one of the signals is set. Raises after an earlier `fail_others`."""
        while not any(signal.is_set for signal in (self._turn, *signals)):
            await self._queues.runtime.wait(self._end_expired_turn(), self._turn, *signals)
        if self._failure:
            raise restate(UnavailableError, f"An earlier {self._queues.call} failed.", self._failure)

    def note_success(self) -> None:
        if line := self._queues.lines.get(self._key):
            line.advanced_at = monotonic()

    def fruitful_wait(self) -> float:
        """The time from `join` to the last success of another call. A queue that advances is long, but not stuck."""
        line = self._queues.lines.get(self._key)
        return max(0.0, line.advanced_at - self._joined_at) if line else 0.0

    @property
    def sighting(self) -> Sighting | None:
        """The queue's last one, if it was asked for after `join`, and so is as good as a read of this call."""
        line = self._queues.lines.get(self._key)
        sighting = line.sighting if line else None
        return sighting if sighting and sighting.asked_at > self._joined_at else None

    def share(self, sighting: Sighting | None) -> None:
        if self._joined_at < math.inf and (line := self._queues.lines.get(self._key)):
            line.sighting = sighting

    @property
    def looked_at(self) -> float:
        """When a call of the queue last found that no other client goes first."""
        line = self._queues.lines.get(self._key)
        return line.looked_at if line else -math.inf

    def note_look(self) -> None:
        if line := self._queues.lines.get(self._key):
            line.looked_at = monotonic()

    @property
    def was_taken(self) -> bool:
        """Whether a call of the queue has known the key to be taken since this one joined."""
        line = self._queues.lines.get(self._key)
        return line is not None and line.taken_at > self._joined_at

    def note_taken(self) -> None:
        if line := self._queues.lines.get(self._key):
            line.taken_at = monotonic()

    def inherit(self, own: T) -> T:
        """Returns the standing that an earlier call has left behind, or else makes `own` that of the queue."""
        with self._queues.mutex:
            line = self._queues.lines[self._key]
            if line.first is not self:
                return own
            line.standing = line.standing or own
            standing: T = line.standing
            return standing

    def begin_callback(self) -> None:
        """A user's function that outlasts the timeout loses its turn, since it may be waiting for a later one."""
        self._expires_at = monotonic() + self._queues.timeout

    def end_callback(self) -> None:
        self._expires_at = math.inf

    def fail_others(self, error: UnavailableError) -> None:
        """Ends the waits behind this call that have lasted a whole timeout, since timeouts would otherwise add up."""
        with self._queues.mutex:
            line = self._queues.lines.get(self._key)
            if line and line.first is self:
                for other in list(line.places)[1:]:
                    if monotonic() - other._joined_at >= self._queues.timeout:
                        other._failure = error
                        other._turn.set()

    def end_wait(self, has_won: bool, heir_wait: float = math.inf) -> Any:
        """Leaves, and returns the queue's standing if that ends here.

        It ends with the last call, and with one that has won, unless the next has waited for `heir_wait`. If the oldest
        gives up, its turn passes to the newest, since the next may have no time left to use it. From there it returns
        to the oldest, which would otherwise starve behind impatient newcomers.
        """
        with self._queues.mutex:
            line = self._queues.lines.get(self._key) or _Line()
            if line.first is self and not has_won and not self._is_out_of_order:
                newest = next(reversed(line.places))
                newest._is_out_of_order = True
                line.places.move_to_end(newest, last=False)
            self.leave()
            if line.first and (not has_won or monotonic() - line.first._joined_at >= heir_wait):
                return None
            ended, line.standing = line.standing, None
            return ended

    def leave(self) -> None:
        """Passes the turn on. For any call, even one that has not joined or has left already."""
        if self._joined_at == math.inf:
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
