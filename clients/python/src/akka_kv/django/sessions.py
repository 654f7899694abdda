"""A session engine: `SESSION_ENGINE = "akka_kv.django.sessions"`."""

from typing import Any

from django.contrib.sessions.backends import cache


class SessionStore(cache.SessionStore):
    """Django's engine for caches takes any error for a missing session, and so logs out whoever visits in an outage.

    This engine lets the error through, and the visitor keeps the cookie.
    """

    def load(self) -> dict[str, Any]:
        return self._or_empty(self._cache.get(self.cache_key))

    async def aload(self) -> dict[str, Any]:
        return self._or_empty(await self._cache.aget(await self.acache_key()))

    def _or_empty(self, stored: dict[str, Any] | None) -> dict[str, Any]:
        if stored is not None:
            return stored
        # A key that the visitor has chosen must not become that of a new session.
        self._session_key = None
        return {}
