import builtins
import sys
from collections.abc import Callable, Iterable, Iterator
from typing import TypeVar

from ._arguments import UNSET, Duration, Unset, Value, encode_json, wrong_type
from ._calls import entity, listing
from ._calls.batch import batch
from ._calls.events import WatchEvent
from ._calls.transaction import transact
from ._calls.update import Change, Update
from ._calls.watch import Follower
from ._client import BaseKv
from ._entry import Entry
from ._locks.lock import BaseLock
from ._locks.record import Timing
from ._operations import Operation, Result
from ._runners.threads import ThreadRuntime, run
from ._settings import Settings
from ._transport.call import send

T = TypeVar("T")


class Watch:
    """An iterator of events, for one reader at a time. It connects at the first `next`."""

    def __init__(self, follower: Follower) -> None:
        self._follower = follower

    def __iter__(self) -> "Watch":
        return self

    def __next__(self) -> WatchEvent:
        if event := run(self._follower.next):
            return event
        raise StopIteration

    def close(self) -> None:
        """Ends the iteration at once. Any thread may call it."""
        self._follower.close()

    def __enter__(self) -> "Watch":
        return self

    def __exit__(self, *exception: object) -> None:
        self.close()

    def __del__(self) -> None:
        # The locks of eventlet no longer work then, and the connection ends with the process.
        if not sys.is_finalizing():
            self.close()


class Lock(BaseLock):
    """The exclusive right to a key, which a thread renews until it is released or lost. It is not reentrant.

    A `with` statement acquires and releases it. That raises `ConflictError` after `blocking_timeout`, and
    `LockLostError` at the end of a block that has outlasted the lock.
    """

    def acquire(self, blocking: bool = True, timeout: Duration | None = None) -> bool:
        """Returns False if the lock stays taken.

        Of the client's waiters for one key, only the first asks the ring. Once one of them has reached the ring, their
        waits survive any outage.
        """
        acquisition = self._new_acquisition()
        try:
            return run(lambda: self._acquire(acquisition, blocking, timeout))
        except BaseException:
            self._abandon(acquisition)
            raise

    def release(self) -> None:
        """Frees the key, unless another holder has it. If that fails, call it again, or let the key expire."""
        acquisition = self._acquisition
        try:
            run(self._release)
        except BaseException:
            self._abandon(acquisition)
            raise

    def wait_lost(self, timeout: Duration | None = None) -> bool:
        """Waits until the lock is lost or released. Returns False if it is still held after `timeout`."""
        return run(lambda: self._wait_lost(timeout))

    def __enter__(self) -> "Lock":
        if not self.acquire():
            raise self._still_taken()
        return self

    def __exit__(self, kind: object, *exception: object) -> None:
        acquisition = self._acquisition
        try:
            run(lambda: self._exit(has_failed=kind is not None))
        except BaseException:
            self._abandon(acquisition)
            raise


class Kv(BaseKv):
    """A blocking client of one ring, to be shared by all threads. A forked process may go on using it.

    A call that fails raises a `KvError`; a false condition is a `ConflictError`.
    """

    @staticmethod
    def _runtime(settings: Settings) -> ThreadRuntime:
        return ThreadRuntime(settings)

    def get(self, key: str) -> Entry | None:
        """Returns None if the key has no value."""
        return run(lambda: send(self._ring(), entity.get(key)))

    def put(
        self,
        key: str,
        value: Value,
        *,
        ttl: Duration | None = None,
        if_version: str | Unset = UNSET,
        if_exists: bool | None = None,
    ) -> str:
        """Replaces the value and its expiry, and returns the new version. It takes at most one condition."""
        return run(lambda: send(self._ring(), entity.put(key, value, ttl, if_version, if_exists)))

    def put_json(
        self,
        key: str,
        value: object,
        *,
        ttl: Duration | None = None,
        if_version: str | Unset = UNSET,
        if_exists: bool | None = None,
    ) -> str:
        """Like `put`, for what `Entry.json` reads."""
        return self.put(key, encode_json(value), ttl=ttl, if_version=if_version, if_exists=if_exists)

    def delete(self, key: str, *, if_version: str | Unset = UNSET, if_exists: bool | None = None) -> None:
        """Deletes the key. Without a condition, it also succeeds if the key has no value."""
        run(lambda: send(self._ring(), entity.delete(key, if_version, if_exists)))

    def expire(self, key: str, ttl: Duration | None, *, if_version: str | Unset = UNSET) -> str:
        """Sets or removes the expiry, and returns the new version. A key without a value is a `ConflictError`."""
        return run(lambda: send(self._ring(), entity.expire(key, ttl, if_version)))

    def update(
        self, key: str, function: Callable[[Entry | None], Change], *, ttl: Duration | Unset | None = UNSET
    ) -> Entry | None:
        """Changes a value atomically, and returns the key's new state. It keeps the expiry, unless you pass `ttl`.

        `function` returns the new value, `DELETE`, or None to change nothing. It is called again whenever another
        writer comes first. The client's updates of that key then take turns.
        """
        if not callable(function):
            raise wrong_type("function", "callable", function)

        async def change(current: Entry | None) -> Change:
            return function(current)

        return run(Update(self._ring(), key, change, ttl).run)

    def add(
        self, key: str, by: int = 1, *, min: int | None = None, max: int | None = None, ttl: Duration | None = None
    ) -> int:
        """Adds to a counter, which begins at 0, and returns the sum. `ttl` applies only to a new counter.

        A subtraction that would end below `min`, or an addition that would end above `max`, is a `ConflictError`.
        """
        return run(lambda: send(self._ring(), entity.add(key, by, min, max, ttl)))

    def batch(self, operations: Iterable[Operation]) -> builtins.list[Result]:
        """Runs any number of operations, each of which succeeds or fails alone: check every result's `error`."""
        return run(lambda: batch(self._ring(), operations))

    def transact(self, operations: Iterable[Operation]) -> builtins.list[Result]:
        """Applies operations on up to 128 different keys, all at one moment or not at all."""
        return run(lambda: transact(self._ring(), operations))

    def list(self, prefix: str = "", *, after: str = "", page_size: int | None = None) -> Iterator[Entry]:
        """The entries under a prefix with keys greater than `after`, in the order of the keys' UTF-8 bytes.

        One request fetches at most `page_size` of them, up to 1,000. By default 100, and then more on a fast link.
        """
        return _items(listing.entries(self._ring(), prefix, after, page_size))

    def keys(self, prefix: str = "", *, after: str = "", page_size: int | None = None) -> Iterator[str]:
        """Like `list`, without fetching the values."""
        return _items(listing.keys(self._ring(), prefix, after, page_size))

    def delete_prefix(self, prefix: str) -> int:
        """Deletes the keys under a prefix that is not empty, and returns their number. It is not atomic."""
        return run(listing.PrefixDeletion(self._ring(), prefix).run)

    def watch(self, prefix: str = "") -> Watch:
        """The entries under a prefix, and then their changes. Once it has connected, it survives every outage."""
        return Watch(Follower(self._ring(), prefix))

    def lock(
        self,
        key: str,
        *,
        ttl: Duration = 15,
        renew_interval: Duration | None = None,
        safety_margin: Duration | None = None,
        blocking_timeout: Duration | None = None,
        owner: str | None = None,
        on_lost: Callable[[], object] | None = None,
    ) -> Lock:
        """Returns a lock that is not yet acquired.

        Args:
            ttl: How long the lock outlives its last renewal, and so the wait after a holder dies.
            renew_interval: By default a quarter of `ttl`.
            safety_margin: How long before the lock could expire it counts as lost. By default a fifth of `ttl`.
            blocking_timeout: How long to wait for the lock. By default for ever.
            owner: Names the holder in the key's value. By default the machine and the process.
            on_lost: Called by the thread that renews the lock, if the lock is lost before its release. A coroutine
                function runs there in an event loop of its own.
        """
        return Lock(self._ring, key, Timing(ttl, renew_interval, safety_margin), blocking_timeout, owner, on_lost)

    def close(self) -> None:
        """Ends all calls and watches. Locks are lost, but their keys stay taken until they are released or expire."""
        run(self._ring().close)

    def __enter__(self) -> "Kv":
        return self

    def __exit__(self, *exception: object) -> None:
        self.close()


def _items(pages: listing.Pages[list[T]]) -> Iterator[T]:
    while pages.has_more:
        yield from run(pages.next)
