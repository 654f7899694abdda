"""A session engine: `SESSION_ENGINE = "akka_kv.django.sessions"`."""

import contextlib
from collections.abc import Iterator
from typing import Any

from django.contrib.sessions.backends import cache

from ._cache import is_for_session


@contextlib.contextmanager
def _for_session() -> Iterator[None]:
    token = is_for_session.set(True)
    try:
        yield
    finally:
        is_for_session.reset(token)


class SessionStore(cache.SessionStore):
    """Django's engine for caches takes any error for a missing session, and so logs out whoever visits in an outage.

    This engine lets the error through, and the visitor keeps the cookie. Only a session that cannot be unpickled counts
    as missing, since it would fail every request.
    """

    def load(self) -> dict[str, Any]:
        with _for_session():
            return self._or_empty(self._cache.get(self.cache_key))

    async def aload(self) -> dict[str, Any]:
        with _for_session():
            return self._or_empty(await self._cache.aget(await self.acache_key()))

    def save(self, must_create: bool = False) -> None:
        with _for_session():
            super().save(must_create)

    async def asave(self, must_create: bool = False) -> None:
        with _for_session():
            await super().asave(must_create)

    def _or_empty(self, stored: dict[str, Any] | None) -> dict[str, Any]:
        if stored is not None:
            return stored
        # A key that the visitor has chosen must not become that of a new session.
        self._session_key = None
        return {}
