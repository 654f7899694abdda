import enum
import itertools
from collections.abc import Awaitable, Callable
from typing import Final, TypeAlias

from .._arguments import UNSET, Duration, Unset, Value, encode_ttl
from .._clock import monotonic
from .._entry import Entry
from .._errors import ConflictError, UnavailableError
from .._transport.call import send
from .._transport.retry import after_conflicts
from .._transport.ring import Ring
from . import entity


class Deletion(enum.Enum):
    """The type of `DELETE`, which the function of an update returns to delete its key."""

    DELETE = enum.auto()


DELETE: Final = Deletion.DELETE
Change: TypeAlias = Value | Deletion | None


async def update(
    ring: Ring, key: str, function: Callable[[Entry | None], Awaitable[Change]], ttl: Duration | Unset | None
) -> Entry | None:
    if ttl is not UNSET and ttl is not None:
        encode_ttl(ttl)
    deadline = monotonic() + ring.settings.timeout
    for attempts in itertools.count(1):
        current = await send(ring, entity.get(key))
        change = await function(current)
        if change is None:
            return current
        try:
            if change is not DELETE:
                return await send(ring, entity.replace(key, change, ttl, current))
            if current:
                await send(ring, entity.delete(key, current.version))
            return None
        except ConflictError:
            # Only checked between attempts: a write that the deadline cut short would have no outcome.
            if monotonic() >= deadline:
                break
        await ring.pause(after_conflicts(attempts))
    raise UnavailableError(f"Other writers changed the key in all {attempts} attempts. Nothing was written.")
