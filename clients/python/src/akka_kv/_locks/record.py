import secrets
from dataclasses import dataclass, replace
from typing import TypeVar

from .._arguments import Duration, check_duration
from .._calls import entity
from .._clock import monotonic
from .._entry import Entry
from .._errors import ConflictError, OutcomeUnknownError
from .._transport.call import Options, send
from .._transport.request import Request
from .._transport.retry import after_failures
from .._transport.ring import Ring
from .._transport.runtime import Signals

T = TypeVar("T")


class Timing:
    """`validity` is how long after the start of a successful write the holder may act."""

    def __init__(self, ttl: Duration, renew_interval: Duration | None, safety_margin: Duration | None) -> None:
        self.ttl = check_duration("ttl", ttl, 1)
        self.interval = self.ttl / 4 if renew_interval is None else check_duration("renew_interval", renew_interval)
        margin = self.ttl / 5 if safety_margin is None else check_duration("safety_margin", safety_margin, 0)
        self.validity = self.ttl - margin
        if self.interval >= self.validity:
            raise ValueError(
                f"renew_interval ({self.interval} s) and safety_margin ({margin} s) "
                f"must add up to less than ttl ({self.ttl} s)."
            )


@dataclass(frozen=True)
class Grant:
    """`started_at` is before the write was sent, and so before any node began to count its ttl."""

    version: str
    started_at: float


class Record:
    """One contender's entry under a lock's key, in the format of .NET's leases.

    Its value is unique, so after a write without outcome a read tells whose the key is. Only a confirmed write counts
    as holding it.
    """

    def __init__(self, ring: Ring, key: str, owner: str, timing: Timing) -> None:
        self.key = key
        self._ring = ring
        self._timing = timing
        # The beginning of all values that this contender writes.
        self._identity = f"{owner} {secrets.token_hex(12)}".encode()
        # Writes without outcome that expect a free key. No delete keeps them from applying later.
        self._strays = 0
        self._version: str | None = None
        # How long the last write of the acquisition took, or any quicker renewal since.
        self._latency = 0.0

    @property
    def value(self) -> bytes:
        """No stray has this value, so it never comes back once the lock has ended, and the fence stays false."""
        return b"%b%08x" % (self._identity, self._strays)

    @property
    def may_exist(self) -> bool:
        """Whether the key may have the entry, or may yet get it."""
        return self._version is not None or self._strays > 0

    def is_mine(self, entry: Entry) -> bool:
        return entry.value.startswith(self._identity)

    async def claim(self, stops: Signals) -> Grant | Entry:
        """Takes the key, or returns the entry of its holder."""
        options = Options(deadline=monotonic() + self._ring.settings.timeout, stops=stops)
        while True:
            started_at = monotonic()
            # The write runs to its end: only its answer tells that there is an entry to take back.
            version = await self._put(replace(options, finishes_attempt=True))
            self._latency = monotonic() - started_at
            if not version:
                entry = await self._read(options)
                if entry and not self.is_mine(entry):
                    return entry
            # After a slow write, another one gives the holder time for its first renewal.
            elif self._latency < self._timing.validity / 2:
                return Grant(version, started_at)

    async def renew(self, deadline: float, stops: Signals) -> Grant | None:
        """Returns None if the key no longer has the entry."""
        options = Options(deadline=deadline, stops=stops, is_urgent=True)
        while True:
            started_at = monotonic()
            version = await self._put(options)
            self._latency = min(self._latency, monotonic() - started_at)
            if version:
                return Grant(version, started_at)
            entry = await self._read(options)
            # A renewal that finds a stray has lost the key in between, perhaps to another holder.
            if not entry or entry.value != self.value:
                return None

    async def remove(self, timeout: float) -> None:
        """Deletes the entry, and never a successor's. It also works when the client is closed."""
        options = Options(deadline=monotonic() + timeout, stops=(), is_urgent=True)
        if not self._version and self._strays:
            await self._read(options)
        while version := self._version:
            try:
                await self._send(entity.delete(self.key, version), options)
                self._version = None
            except (ConflictError, OutcomeUnknownError):
                await self._read(options)

    async def _put(self, options: Options) -> str | None:
        """Returns None if the condition was false, or the outcome is unknown."""
        if self._version:
            request = entity.put(self.key, self.value, self._timing.ttl, if_version=self._version)
        else:
            request = entity.put(self.key, self.value, self._timing.ttl, if_exists=False)
        try:
            version = self._version = await self._send(request, options)
        except ConflictError:
            return None
        except OutcomeUnknownError:
            if not self._version:
                self._strays += 1
            resume_at = monotonic() + after_failures(1)
            await self._ring.runtime.wait(min(resume_at, options.deadline or resume_at), *options.stops or ())
            return None
        except (KeyboardInterrupt, SystemExit):
            if not self._version:
                self._strays += 1
            raise
        return version

    async def _read(self, options: Options) -> Entry | None:
        entry = await self._send(entity.get(self.key), options)
        self._version = entry.version if entry and self.is_mine(entry) else None
        return entry

    async def _send(self, request: Request[T], options: Options) -> T:
        # A renewal has time for two nodes that hang, and then for one that answers.
        share = (self._timing.validity - self._timing.interval) / 3
        # A slow ring gets more, or no write would ever be confirmed. Two writes must fit.
        needed = min(self._latency * 2, self._timing.validity / 2)
        timeout = min(self._ring.settings.attempt_timeout, max(share, needed))
        return await send(self._ring, request, replace(options, attempt_timeout=timeout, skips_queue=True))
