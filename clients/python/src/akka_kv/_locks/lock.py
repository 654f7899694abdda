import math
import os
import socket
from collections.abc import Callable

from .._arguments import Duration, check_duration, check_flag, encode_key, encode_text, wrong_type
from .._errors import ConflictError, KvError, log
from .._operations import Check
from .._transport.ring import Ring
from .acquisition import Acquisition, Terms
from .record import Timing


class BaseLock:
    """What the locks of both styles share."""

    def __init__(
        self,
        ring: Callable[[], Ring],
        key: str,
        timing: Timing,
        blocking_timeout: Duration | None,
        owner: str | None,
        on_lost: Callable[[], object] | None,
    ) -> None:
        encode_key(key)
        if owner is not None:
            encode_text("owner", owner)
        if on_lost is not None and not callable(on_lost):
            raise wrong_type("on_lost", "a function", on_lost)
        self.key = key
        self._ring = ring
        self._timing = timing
        self._blocking_timeout = _seconds("blocking_timeout", blocking_timeout)
        self._owner = owner
        self._on_lost = on_lost
        self._acquisition: Acquisition | None = None
        # From `acquire` to `release`, by process id, so that a forked process finds this object unused.
        self._users: dict[int, Acquisition] = {}

    @property
    def is_held(self) -> bool:
        """False once the lock is released or lost, and at the latest `safety_margin` before it could expire."""
        return self._acquisition is not None and self._acquisition.is_held

    @property
    def fencing_token(self) -> int:
        """Greater for each new holder. The guarded resource must refuse lower ones."""
        return self._acquired().token or 0

    @property
    def fence(self) -> Check:
        """An operation that lets a transaction apply only while the key belongs to this holder."""
        return Check(self.key, if_value=self._acquired().record.value)

    def _acquired(self) -> Acquisition:
        if not self._acquisition or self._acquisition.token is None:
            raise RuntimeError(f"The lock {self.key!r} was not acquired. Use it in a with statement, or call acquire.")
        return self._acquisition

    def _new_acquisition(self) -> Acquisition:
        owner = f"{socket.gethostname()}:{os.getpid()}" if self._owner is None else self._owner
        return Acquisition(self._ring(), Terms(self.key, owner, self._timing, self._on_lost))

    async def _acquire(self, acquisition: Acquisition, blocking: bool, timeout: Duration | None) -> bool:
        if not check_flag("blocking", blocking) and timeout is not None:
            raise ValueError("A timeout makes no sense with blocking=False.")
        seconds = self._blocking_timeout if timeout is None else _seconds("timeout", timeout)
        try:
            if self._users.setdefault(os.getpid(), acquisition) is not acquisition:
                raise RuntimeError(f"This lock of {self.key!r} is not yet released. Call kv.lock for each holder.")
            self._acquisition = acquisition
            if await acquisition.acquire(seconds if blocking else 0):
                return True
        except GeneratorExit:
            raise
        except BaseException:
            if self._users.get(os.getpid()) is acquisition:
                self._acquisition = acquisition
                await self._release_or_let_expire()
            raise
        await self._release_or_let_expire()
        return False

    async def _wait_lost(self, timeout: Duration | None) -> bool:
        return await self._acquired().wait_lost(_seconds("timeout", timeout))

    async def _release(self) -> None:
        if not self._acquisition:
            raise RuntimeError(f"This lock of {self.key!r} was never acquired. Release the object that holds it.")
        try:
            await self._acquisition.release()
        finally:
            self._users.clear()

    def _abandon(self, acquisition: Acquisition | None) -> None:
        """For a blocking call that a signal handler may have interrupted outside its own cleanup."""
        if acquisition:
            acquisition.abandon()
            if self._users.get(os.getpid()) is acquisition:
                self._users.clear()

    def _still_taken(self) -> ConflictError:
        return ConflictError(f"The lock {self.key!r} is still taken after {self._blocking_timeout} s.", code="locked")

    async def _exit(self, has_failed: bool) -> None:
        loss = self._acquired().loss
        await self._release_or_let_expire()
        if loss and not has_failed:
            raise loss

    async def _release_or_let_expire(self) -> None:
        try:
            await self._release()
        except KvError as error:
            log.warning("The lock %r may stay taken until it expires. %s", self.key, error)


def _seconds(name: str, timeout: Duration | None) -> float:
    return math.inf if timeout is None else check_duration(name, timeout, 0, math.inf)
