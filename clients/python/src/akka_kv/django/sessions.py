"""A session engine: `SESSION_ENGINE = "akka_kv.django.sessions"`."""

import contextlib
from collections.abc import Iterator
from typing import Any

from django.conf import settings
from django.contrib.sessions.backends import cache
from django.core.cache import caches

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

    def load(self) -> Any:
        with _for_session():
            stored = caches[settings.SESSION_CACHE_ALIAS].get(self.cache_key)
        # Django's own method also forgets the key: one that a visitor has chosen must not be that of a new session.
        return super().load() if stored is None else stored

    async def aload(self) -> Any:
        with _for_session():
            stored = await caches[settings.SESSION_CACHE_ALIAS].aget(await self.acache_key())
        return await super().aload() if stored is None else stored

    def save(self, must_create: bool = False) -> None:
        with _for_session():
            super().save(must_create)

    async def asave(self, must_create: bool = False) -> None:
        with _for_session():
            await super().asave(must_create)
