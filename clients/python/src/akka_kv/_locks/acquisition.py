import math
import sys
from collections.abc import Callable, Coroutine
from dataclasses import dataclass

from .._clock import monotonic
from .._errors import KvError, LockLostError, UnavailableError, log
from .._transport.ring import Ring
from .._transport.runtime import Signal
from .contender import WITHDRAWAL_TIMEOUT, Contender
from .record import Grant, Record, Timing

_NOT_RENEWED = "no node renewed it in time"


@dataclass(frozen=True)
class Terms:
    key: str
    owner: str
    timing: Timing
    on_lost: Callable[[], object] | None


class Acquisition:
    """One acquisition of a lock, up to its release.

    A worker sends all its requests, and the caller only waits for that. So neither Ctrl+C nor a cancellation can cut
    off a write, after which nobody would know that the key is taken.
    """

    def __init__(self, ring: Ring, terms: Terms) -> None:
        self.ring = ring
        self.record = Record(ring, terms.key, terms.owner, terms.timing)
        self.token: int | None = None
        self._terms = terms
        self._ended = Signal()
        self._granted = Signal()
        self._done = Signal()
        self._contender = Contender(ring, self.record, terms.owner, self._ended)
        self._valid_until = -math.inf
        # More than the worker needs for its first try, or to stop: two calls, and two withdrawals.
        self._patience = 2 * (ring.settings.timeout + WITHDRAWAL_TIMEOUT) + ring.settings.attempt_timeout
        self._has_begun = False
        self._is_released = False
        self._is_cut_off = False
        self._loss: str | None = None
        self._failure: Exception | None = None
        self._removal_failure: KvError | None = None

    @property
    def is_held(self) -> bool:
        """Asks the clock, since the worker is late if the process was paused or its event loop was blocked."""
        if self.token is None or self.ring.is_inherited:
            return False
        if self.ring.closed.is_set:
            self._lose("its client was closed")
        if monotonic() >= self._valid_until:
            self._lose(_NOT_RENEWED)
        return not self._ended.is_set

    @property
    def loss(self) -> LockLostError | None:
        if self.is_held or not self._loss or self.ring.is_inherited:
            return None
        return LockLostError(f"The lock {self._terms.key!r} was lost: {self._loss}.")

    async def acquire(self, timeout: float) -> bool:
        """The timeout does not cut the first try short. Unless this returns True, the caller must `release`."""
        deadline = monotonic() + timeout
        runtime = self.ring.runtime
        runtime.spawn(lambda: self._work(waits=timeout > 0), self._ended)
        await runtime.wait(deadline, self._granted, self._done)
        outcomes = (self._granted, self._done, self._contender.has_tried)
        await runtime.wait(monotonic() + self._patience, *outcomes)
        if not any(outcome.is_set for outcome in outcomes):
            raise UnavailableError(f"The first try for the lock {self._terms.key!r} has not ended in time.")
        if self._failure:
            raise self._failure
        return self._granted.is_set

    async def wait_lost(self, timeout: float) -> bool:
        deadline = monotonic() + timeout
        while self.is_held and monotonic() < deadline:
            await self.ring.runtime.wait(min(deadline, self._valid_until), self._ended)
        return not self.is_held

    async def release(self) -> None:
        """In a forked process it does nothing, since the lock is the parent's."""
        if self.ring.is_inherited:
            return
        try:
            await self._end()
        except GeneratorExit:
            raise
        except BaseException:
            # The process may be about to end, and the worker with it. Only a second interruption gets through.
            await self._end()
            raise
        failure, self._removal_failure = self._removal_failure, None
        if failure:
            raise failure
        if self.token is not None:
            await self._remove()

    def abandon(self) -> None:
        """Tells the worker to release the lock, and does not wait for that."""
        if not self.ring.is_inherited:
            self._is_released = True
            self._ended.set()

    async def _end(self) -> None:
        self.abandon()
        # A worker that has not begun will find the end, and send nothing.
        if not self._has_begun:
            return
        # In an interpreter that is ending, the worker's thread no longer runs.
        if not sys.is_finalizing():
            await self.ring.runtime.wait(monotonic() + self._patience, self._done)
        # Under asyncio, Ctrl+C can strike inside the worker, which then has no time to take its write back.
        if self._is_cut_off or not self._done.is_set:
            try:
                await self._remove()
            except KvError as error:
                self._removal_failure = error

    async def _work(self, waits: bool) -> None:
        self._has_begun = True
        try:
            grant = await self._acquire(waits)
            if grant:
                await self._hold(grant)
            # After a loss the key stays, since the holder may need the rest of its time to stop.
            if self._is_released or not grant:
                await self._remove()
        except KvError as error:
            self._removal_failure = error
        except BaseException:
            self._is_cut_off = True
            raise
        finally:
            self._lose("its renewals have stopped")
            self._done.set()
        if self._loss and self._granted.is_set and not self.ring.is_inherited:
            log.warning("The lock %r is lost: %s.", self._terms.key, self._loss)
            if self._terms.on_lost and isinstance(result := self._terms.on_lost(), Coroutine):
                self.ring.runtime.run_callback(result)

    async def _acquire(self, waits: bool) -> Grant | None:
        grant = None
        try:
            grant = await self._contender.acquire(waits)
        except Exception as error:
            self._failure = error
        # The time of a granted lock is running, and its first renewal may need the second half.
        spare = grant.started_at + self._terms.timing.validity / 2 - monotonic() if grant else math.inf
        await self._contender.leave_line(min(WITHDRAWAL_TIMEOUT, spare))
        return grant

    async def _hold(self, first: Grant) -> None:
        timing = self._terms.timing
        leaving = self.ring.identity.leaving
        stops = (self._ended, self.ring.closed, leaving)
        self._valid_until = first.started_at + timing.validity
        self.token = int(first.version, 16)
        self._granted.set()
        grant: Grant | None = first
        reason = "its key was changed, deleted or has expired"
        try:
            while grant and self.is_held:
                self._valid_until = grant.started_at + timing.validity
                await self.ring.runtime.wait(grant.started_at + timing.interval, *stops)
                grant = await self.record.renew(self._valid_until, stops)
        except KvError as error:
            reason = "its client has moved to another ring" if leaving.is_set else f"{_NOT_RENEWED} ({error})"
        if self.is_held:
            self._lose(reason)

    async def _remove(self) -> None:
        timeout = min(self.ring.settings.timeout, self._terms.timing.ttl)
        await self.record.remove(WITHDRAWAL_TIMEOUT if self.token is None else timeout)

    def _lose(self, reason: str) -> None:
        """Only the first reason counts."""
        if not self._is_released:
            self._loss = self._loss or reason
        self._ended.set()
