import math
from collections.abc import Awaitable

from .._calls import entity
from .._clock import monotonic
from .._entry import Entry
from .._errors import KvError, UnavailableError, log
from .._transport.call import Options, send
from .._transport.key_queues import Place
from .._transport.retry import after_failures, after_refusals, is_early_expiry
from .._transport.ring import Ring
from .._transport.runtime import Signal
from .position import NOTE_INTERVAL, QueuePosition
from .record import Grant, Record

# Enough for a healthy ring. What is not taken back by then expires.
WITHDRAWAL_TIMEOUT = 1.0
# Short, since a node that hangs is noticed only when a long poll is overdue.
_POLL_WAIT = 5.0
# For how long a waiter's look for a note serves the waiters behind it. Notes are not written more often.
_LOOK_VALIDITY = NOTE_INTERVAL / 2


class Contender:
    """The wait for a lock.

    Attributes:
        has_tried: Set once it has found the lock taken, or waits behind another. A new one begins with its turn,
            unless an earlier waiter has found the lock taken meanwhile.
    """

    def __init__(self, ring: Ring, record: Record, owner: str, stop: Signal) -> None:
        self.has_tried = Signal()
        self._ring = ring
        self._record = record
        self._stop = stop
        self._stops = (ring.closed, stop)
        self._position = QueuePosition(ring, record.key, owner)
        self._ended_position: QueuePosition | None = None
        self._place: Place | None = None
        self._looks_from = -math.inf
        self._failed_polls = 0
        # The key has no value, but its last holder may still be at work. No event tells of the end of that.
        self._has_met_early_expiry = False

    async def acquire(self, waits: bool) -> Grant | None:
        """A waiter contends only after the client's earlier waiters. One that gives up leaves it its position."""
        if not waits:
            return await self._try()
        place = self._place = Place(self._ring.lock_queues, self._record.key)
        try:
            grant = await self._wait_in(place)
            # Not in a `finally`, where the exception of a signal handler would leave the turn taken for ever.
            self._ended_position = place.end_wait(has_won=True, heir_wait=self._position.win(grant.version))
            return grant
        except BaseException:
            self._ended_position = place.end_wait(has_won=False)
            raise

    async def leave_line(self, timeout: float) -> None:
        if self._ended_position:
            await self._try_note(self._ended_position.leave(timeout))

    async def _wait_in(self, place: Place) -> Grant:
        has_reached_ring = place.join()
        await place.wait((has_reached_ring, *self._stops))
        if has_reached_ring.is_set:
            self.has_tried.set()
            await place.wait(self._stops)
            if not place.was_taken:
                self.has_tried = Signal()
        self._position = place.inherit(self._position)
        self._looks_from = place.looked_at + _LOOK_VALIDITY
        if has_reached_ring.is_set:
            # The waiter before this one has usually just taken the key, so a try would only delay its release.
            grant = await self._try_when_claimable()
        else:
            grant = await self._try_first(place)
            has_reached_ring.set()
        while not grant:
            self.has_tried.set()
            # The key stays free until the next in line takes it, and for good if that one is dead.
            await self._ring.pause(after_refusals(1) if self._has_met_early_expiry else after_failures(1), self._stop)
            grant = await self._try_when_claimable()
        return grant

    async def _try_first(self, place: Place) -> Grant | None:
        """It fails as any call does, so that a wrong URL is noticed."""
        try:
            return await self._try()
        except UnavailableError as error:
            place.fail_others(error)
            raise

    async def _try_when_claimable(self) -> Grant | None:
        try:
            await self._until_claimable()
            return await self._try()
        except UnavailableError as error:
            log.info("The wait for the lock %r goes on. %s", self._record.key, error)
            return None

    async def _must_give_way(self) -> bool:
        # A late write of this contender may have the key, which is then of no use to the next in line.
        if self._record.may_exist or monotonic() < self._looks_from:
            return False
        must = await self._position.must_give_way(self._stops)
        if self._place and not must:
            self._place.note_look()
        return must

    async def _try(self) -> Grant | None:
        if await self._must_give_way():
            return None
        self._has_met_early_expiry = False
        try:
            claim = await self._record.claim(self._stops)
        except UnavailableError as error:
            if not is_early_expiry(error):
                raise
            self._has_met_early_expiry = True
            return None
        if isinstance(claim, Grant):
            return claim
        self._position.saw(claim)
        return None

    async def _until_claimable(self) -> None:
        """Until the key is free, or has a write of this contender that arrived late."""
        entry = await self._read()
        while True:
            await self._try_note(self._position.keep(self._stops))
            if not entry or self._record.is_mine(entry):
                return
            self._position.saw(entry)
            self.has_tried.set()
            try:
                entry = await self._poll(entry)
            finally:
                if self._place:
                    self._place.note_taken()

    async def _read(self) -> Entry | None:
        return await send(self._ring, entity.get(self._record.key), Options(stops=self._stops))

    async def _poll(self, seen: Entry) -> Entry | None:
        settings = self._ring.settings
        wait = NOTE_INTERVAL if self._position.deserves_note else _POLL_WAIT
        deadline = monotonic() + settings.timeout + wait
        options = Options(deadline, settings.attempt_timeout + wait, self._stops, skips_queue=True, tries_once=True)
        try:
            entry = await send(self._ring, entity.poll(seen, wait), options)
        except UnavailableError:
            # A node at its limit of watches still serves reads, and all waiters behind this one depend on it.
            self._failed_polls += 1
            await self._ring.pause(after_failures(self._failed_polls), self._stop)
            return await self._read()
        self._failed_polls = 0
        if entry is seen:
            # A stopping node answers at once.
            await self._ring.pause(after_failures(1), self._stop)
        return entry

    async def _try_note(self, write: Awaitable[None]) -> None:
        try:
            await write
        except KvError as error:
            log.debug("The note of a contender for the lock %r is unchanged. %s", self._record.key, error)
