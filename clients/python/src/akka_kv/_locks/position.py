import math
import re
import secrets

from .._arguments import MAX_KEY_BYTES
from .._calls import entity
from .._clock import monotonic
from .._entry import Entry
from .._transport.call import Options, send
from .._transport.ring import Ring
from .._transport.runtime import Signals

# How long a contender waits before it gets in line, and how often it then renews its note.
NOTE_INTERVAL = 1.0
# What a contender that dies while it is next in line costs the others.
_NOTE_TTL = 5.0
_SINCE = re.compile(rb" waits since ([0-9a-f]{16})\Z")


class QueuePosition:
    """A contender that is passed over leaves a note beside the lock's key, as in .NET, and the others give way to it.

    The note grants nothing, so a race for it, or its loss, costs only time.
    """

    def __init__(self, ring: Ring, lock_key: str, owner: str) -> None:
        self._ring = ring
        self._key = f"{lock_key}~next-in-line"
        self._name = f"{owner} {secrets.token_hex(8)}"
        # The first version that it saw. Versions follow ring time, so the lowest has waited longest.
        self._since: str | None = None
        self._ahead: bytes | None = None
        self._passed_over = 0
        self._write_at = monotonic() + NOTE_INTERVAL
        self._written: str | None = None

    @property
    def deserves_note(self) -> bool:
        """False for one that stands by for a lasting holder."""
        return self._passed_over >= 2 and self._has_room

    @property
    def _has_room(self) -> bool:
        return len(self._key.encode()) <= MAX_KEY_BYTES

    def win(self, version: str) -> float:
        """Goes behind those who wait already. Returns how long the next waiter must have waited to keep the note."""
        self._since = version
        return NOTE_INTERVAL if self._written else math.inf

    def saw(self, ahead: Entry) -> None:
        """`ahead` is the entry of a holder, or of the next in line. Each turn has a value of its own."""
        if self._since and ahead.value != self._ahead:
            self._passed_over += 1
        self._since = self._since or ahead.version
        self._ahead = ahead.value

    async def must_give_way(self, stops: Signals) -> bool:
        note = await self._rival_note(stops) if self._has_room else None
        if not note or not _since_of(note):
            return False
        self.saw(note)
        return True

    async def keep(self, stops: Signals) -> None:
        """Writes the note if that is due, and nobody has waited longer."""
        if not self._since or not self.deserves_note or monotonic() < self._write_at:
            return
        self._write_at = monotonic() + NOTE_INTERVAL / 2
        note = await self._rival_note(stops)
        if note and _since_of(note) <= self._since:
            return
        # Without a condition, which a distant contender would never meet while near ones take turns.
        request = entity.put(self._key, f"{self._name} waits since {self._since}", _NOTE_TTL)
        self._written = await send(self._ring, request, Options(stops=stops))

    async def leave(self, timeout: float) -> None:
        if self._written:
            options = Options(deadline=monotonic() + timeout, stops=(), skips_queue=True)
            await send(self._ring, entity.delete(self._key, self._written), options)

    async def _rival_note(self, stops: Signals) -> Entry | None:
        note = await send(self._ring, entity.get(self._key), Options(stops=stops))
        if not note or not note.value.startswith(self._name.encode()):
            return note
        # An earlier waiter may have given up before the answer to its write.
        self._written = note.version
        return None


def _since_of(note: Entry) -> str:
    """Empty for an entry that is no note, and so is neither obeyed nor overwritten."""
    match = _SINCE.search(note.value)
    return match[1].decode() if match and note.expires_at else ""
