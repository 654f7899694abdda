"""The async half of the cache."""

from collections.abc import Callable, Iterable, Mapping
from typing import Any, TypeVar, cast

from asgiref.sync import sync_to_async
from django.core.cache.backends.base import DEFAULT_TIMEOUT, BaseCache

T = TypeVar("T")


async def _in_thread(method: Callable[..., T], *arguments: Any) -> T:
    # The versions of asgiref annotate the result differently.
    awaitable: Any = sync_to_async(method)
    return cast(T, await awaitable(*arguments))


class AsyncMethods(BaseCache):
    """Runs each blocking method in the request's thread, where pickling a QuerySet may use the database.

    BaseCache's own `aincr` is not atomic and resets the expiry, its `aget_many` and the like send one request for each
    key, and Django 3.2 has no async methods at all. An asyncio client would be tied to one event loop, while
    `async_to_sync` starts a new loop for each call.
    """

    async def aadd(self, key: Any, value: Any, timeout: Any = DEFAULT_TIMEOUT, version: int | None = None) -> bool:
        return await _in_thread(self.add, key, value, timeout, version)

    async def aget(self, key: Any, default: Any = None, version: int | None = None) -> Any:
        return await _in_thread(self.get, key, default, version)

    async def aset(self, key: Any, value: Any, timeout: Any = DEFAULT_TIMEOUT, version: int | None = None) -> None:
        await _in_thread(self.set, key, value, timeout, version)

    async def atouch(self, key: Any, timeout: Any = DEFAULT_TIMEOUT, version: int | None = None) -> bool:
        return await _in_thread(self.touch, key, timeout, version)

    async def adelete(self, key: Any, version: int | None = None) -> bool:
        return await _in_thread(self.delete, key, version)

    async def aget_many(self, keys: Iterable[Any], version: int | None = None) -> dict[Any, Any]:
        return await _in_thread(self.get_many, keys, version)

    async def aget_or_set(
        self, key: Any, default: Any, timeout: Any = DEFAULT_TIMEOUT, version: int | None = None
    ) -> Any:
        return await _in_thread(self.get_or_set, key, default, timeout, version)

    async def ahas_key(self, key: Any, version: int | None = None) -> bool:
        return await _in_thread(self.has_key, key, version)

    async def aincr(self, key: Any, delta: Any = 1, version: int | None = None) -> Any:
        return await _in_thread(self.incr, key, delta, version)

    async def adecr(self, key: Any, delta: Any = 1, version: int | None = None) -> Any:
        return await _in_thread(self.decr, key, delta, version)

    async def aset_many(
        self, data: Mapping[Any, Any], timeout: Any = DEFAULT_TIMEOUT, version: int | None = None
    ) -> list[Any]:
        return await _in_thread(self.set_many, data, timeout, version)

    async def adelete_many(self, keys: Iterable[Any], version: int | None = None) -> None:
        await _in_thread(self.delete_many, keys, version)

    async def aclear(self) -> None:
        await _in_thread(self.clear)

    async def aincr_version(self, key: Any, delta: int = 1, version: int | None = None) -> int:
        return await _in_thread(self.incr_version, key, delta, version)

    async def adecr_version(self, key: Any, delta: int = 1, version: int | None = None) -> int:
        return await _in_thread(self.decr_version, key, delta, version)

    async def aclose(self, **kwargs: Any) -> None:
        self.close(**kwargs)
