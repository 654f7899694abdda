import math
from collections.abc import Container, Iterable, Mapping, Sequence
from contextvars import ContextVar
from typing import Any

from django.core.cache.backends.base import DEFAULT_TIMEOUT

from akka_kv import Delete, Entry, Get, Kv, Put
from akka_kv._errors import log
from akka_kv._interpreter import is_from_signal_handler

from . import _writes
from ._asynchronous import AsyncMethods
from ._clients import SharedClient
from ._format import decode, encode, folder_of, ring_key

# Set by the session engine, whose base class makes the calls.
is_for_session = ContextVar("is_for_session", default=False)


class KvCache(AsyncMethods):
    """The `BACKEND` of an entry in `CACHES`. A call that fails raises a `KvError`, and never counts as a miss.

    `close`, which Django calls after each request, keeps the connections.
    """

    def __init__(self, location: str | Sequence[str], params: Mapping[str, Any]) -> None:
        super().__init__(params)
        self._shared = SharedClient(location, params.get("OPTIONS", {}))
        self._folder = folder_of(self.key_prefix)

    @property
    def client(self) -> Kv:
        """The client that all threads of this process use for this `LOCATION` and these `OPTIONS`. Do not close it."""
        return self._shared.get()

    def disconnect(self) -> None:
        """Closes the shared client, which ends its calls in all threads. The next call opens a new client."""
        self._shared.close()

    def get_backend_timeout(self, timeout: Any = DEFAULT_TIMEOUT) -> float | None:
        """Returns seconds, cut to whole milliseconds. None means for ever, and 0 that the entry has expired."""
        if timeout is DEFAULT_TIMEOUT:
            timeout = self.default_timeout
        return None if timeout is None else max(math.floor(timeout * 1000) / 1000, 0)

    def get(self, key: Any, default: Any = None, version: int | None = None) -> Any:
        entry = self.client.get(self._ring_key(key, version))
        if entry is None:
            return default
        try:
            return decode(entry.value)
        except Exception as error:
            if not is_for_session.get() or is_from_signal_handler(error):
                raise
            log.warning("A session cannot be unpickled, so its visitor gets a new one.", exc_info=True)
            return default

    def get_many(self, keys: Iterable[Any], version: int | None = None) -> dict[Any, Any]:
        names = {self._ring_key(key, version): key for key in keys}
        found = {}
        for result in self.client.batch([Get(key) for key in names]):
            if result.error:
                raise result.error
            if result.entry:
                found[names[result.key]] = decode(result.entry.value)
        return found

    def has_key(self, key: Any, version: int | None = None) -> bool:
        return self.client.get(self._ring_key(key, version)) is not None

    def set(self, key: Any, value: Any, timeout: Any = DEFAULT_TIMEOUT, version: int | None = None) -> None:
        self._store({self._ring_key(key, version): value}, timeout)

    def set_many(
        self, data: Mapping[Any, Any], timeout: Any = DEFAULT_TIMEOUT, version: int | None = None
    ) -> list[Any]:
        """Returns the keys whose values are too large. Any other failure raises an error."""
        names = {self._ring_key(key, version): key for key in data}
        too_large = self._store({name: data[key] for name, key in names.items()}, timeout)
        return [key for name, key in names.items() if name in too_large]

    def add(self, key: Any, value: Any, timeout: Any = DEFAULT_TIMEOUT, version: int | None = None) -> bool:
        ttl = self.get_backend_timeout(timeout)
        if ttl == 0:
            return not self.has_key(key, version)
        return _writes.add(self.client, self._ring_key(key, version), encode(value), ttl)

    def touch(self, key: Any, timeout: Any = DEFAULT_TIMEOUT, version: int | None = None) -> bool:
        ttl = self.get_backend_timeout(timeout)
        if ttl == 0:
            return self.delete(key, version)
        return _writes.touch(self.client, self._ring_key(key, version), ttl)

    def incr(self, key: Any, delta: Any = 1, version: int | None = None) -> Any:
        total = None

        def increment(entry: Entry | None) -> bytes:
            nonlocal total
            if entry is None:
                raise ValueError(f"Key '{key}' not found")
            total = decode(entry.value) + delta
            return encode(total)

        # Not the ring's own increment, which takes no condition, and would bring back a key that has just expired.
        _writes.replace(self.client, self._ring_key(key, version), increment)
        return total

    def delete(self, key: Any, version: int | None = None) -> bool:
        return _writes.delete(self.client, self._ring_key(key, version))

    def delete_many(self, keys: Iterable[Any], version: int | None = None) -> None:
        _writes.write_with_repeat(self.client, [Delete(key) for key in {self._ring_key(key, version) for key in keys}])

    def clear(self) -> None:
        """Deletes the entries that have this cache's `KEY_PREFIX`, of every version."""
        self.client.delete_prefix(self._folder)

    def _store(self, values: Mapping[str, Any], timeout: Any) -> Container[str]:
        ttl = self.get_backend_timeout(timeout)
        return _writes.write_with_repeat(
            self.client,
            [Delete(key) if ttl == 0 else Put(key, encode(value), ttl=ttl) for key, value in values.items()],
            # A session is no copy of other data: its last state stays valid, and its visitor logged in.
            removes_outdated=not is_for_session.get(),
        )

    def _ring_key(self, key: Any, version: int | None) -> str:
        made = str(self.make_key(key, version))
        self.validate_key(made)
        return ring_key(self._folder, made)
