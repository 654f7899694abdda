"""A cache backend for Django. `akka_kv.django.sessions` is a session engine that builds on it."""

from ._cache import KvCache

__all__ = ["KvCache"]
