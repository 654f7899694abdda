import enum
from collections.abc import Awaitable, Callable
from contextvars import ContextVar
from typing import Final, TypeAlias, TypeVar

from .._arguments import UNSET, Duration, Unset, Value, encode_key, encode_ttl
from .._clock import monotonic
from .._entry import Entry
from .._errors import ConflictError, UnavailableError
from .._transport.call import send
from .._transport.key_queues import Place, Sighting
from .._transport.request import Request
from .._transport.retry import after_conflicts
from .._transport.ring import Ring
from . import entity

T = TypeVar("T", bound=Entry | None)

# True while an update is in a queue. One that its function or a signal handler starts would wait there for ever.
_is_in_turn = ContextVar("akka_kv_is_in_turn", default=False)


class Deletion(enum.Enum):
    """The type of `DELETE`, which the function of an update returns to delete its key."""

    DELETE = enum.auto()


DELETE: Final = Deletion.DELETE
Change: TypeAlias = Value | Deletion | None


class _Conflict:
    """The result of an attempt after which another writer has come first, or must."""


class Update:
    """Reads, changes, and writes if nobody else has. After a conflict, a client's updates of the key take turns."""

    def __init__(
        self, ring: Ring, key: str, function: Callable[[Entry | None], Awaitable[Change]], ttl: Duration | Unset | None
    ) -> None:
        encode_key(key)
        if ttl is not UNSET and ttl is not None:
            encode_ttl(ttl)
        self._ring = ring
        self._key = key
        self._function = function
        self._ttl = ttl
        self._place = Place(ring.update_queues, key)
        self._attempts = 0

    async def run(self) -> Entry | None:
        if _is_in_turn.get():
            return await self._repeat(takes_turns=False)
        if not isinstance(result := await self._attempt(gives_way=True), _Conflict):
            return result
        try:
            _is_in_turn.set(True)
            self._place.join()
            await self._place.wait((self._ring.closed,))
            entry = await self._repeat(takes_turns=True)
            self._place.note_success()
            # Not in a `finally`, where the exception of a signal handler would leave the turn taken for ever.
            self._leave()
            return entry
        except BaseException:
            self._leave()
            raise

    def _leave(self) -> None:
        self._place.leave()
        _is_in_turn.set(False)

    async def _repeat(self, takes_turns: bool) -> Entry | None:
        deadline = monotonic() + self._ring.settings.timeout
        while isinstance(result := await self._attempt(), _Conflict):
            # Only checked between attempts: a write that the deadline cut short would have no outcome.
            if monotonic() >= deadline:
                message = f"Other writers changed the key in all {self._attempts} attempts. Nothing was written."
                raise UnavailableError(message)
            # To the back, since a quicker update may win where this one keeps losing.
            if takes_turns:
                self._place.join()
            await self._ring.pause(after_conflicts(self._attempts))
            if takes_turns:
                await self._place.wait((self._ring.closed,))
                deadline += self._place.fruitful_wait()
        return result

    async def _attempt(self, gives_way: bool = False) -> Entry | _Conflict | None:
        # With a read in each turn, a queue could drain more slowly than the same updates run without one.
        sighting = self._place.sighting
        current = sighting.entry if sighting else await self._send(entity.get(self._key))
        change = await self._change(current)
        if change is None:
            return current
        if change is DELETE and not current:
            return None
        # A newcomer that wrote ahead of a queue could starve it.
        if gives_way and self._place.has_queue:
            return _Conflict()
        self._attempts += 1
        try:
            if change is not DELETE:
                return await self._send(entity.replace(self._key, change, self._ttl, current))
            assert current
            await self._send(entity.delete(self._key, current.version))
            return None
        except ConflictError:
            return _Conflict()

    async def _change(self, current: Entry | None) -> Change:
        try:
            self._place.begin_callback()
            return await self._function(current)
        finally:
            self._place.end_callback()

    async def _send(self, request: Request[T]) -> T:
        """The other updates learn of the key's state, or of the ring's error, but not of the user's function's."""
        self._place.share(None)
        asked_at = monotonic()
        try:
            entry = await send(self._ring, request)
        except UnavailableError as error:
            self._place.fail_others(error)
            raise
        self._place.share(Sighting(entry, asked_at))
        return entry
