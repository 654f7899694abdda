"""Shares a client within the process, since Django creates a cache object for each thread and each async request."""

from collections.abc import Mapping, Sequence
from typing import Any

from django.core.exceptions import ImproperlyConfigured

from akka_kv import Kv

_OPTIONS = ("api_key", "allow_plain_api_key", "ca_file", "timeout", "attempt_timeout", "fail_fast", "follow_new_ring")


class CacheClient(Kv):
    """A cache's client. It always fails fast in the end, since requests that wait would use up a site's workers."""

    @staticmethod
    def _longest_outage(timeout: float) -> float:
        return timeout


# It needs no lock, which a fork could leave taken: setdefault and pop are atomic.
_clients: dict[object, CacheClient] = {}


class SharedClient:
    """Names the client of all caches with the same LOCATION and OPTIONS."""

    def __init__(self, location: str | Sequence[str], options: Mapping[str, Any]) -> None:
        for name in options:
            if name not in _OPTIONS:
                raise ImproperlyConfigured(f"KvCache has no option {name!r}. Its options are {', '.join(_OPTIONS)}.")
        # Django's own backends split a location at semicolons too.
        self._urls = location.replace(";", ",") if isinstance(location, str) else ",".join(location)
        self._options: dict[str, Any] = {"fail_fast": True, "follow_new_ring": True, **options}
        for name in ("fail_fast", "follow_new_ring"):
            if not isinstance(flag := self._options[name], bool):
                raise ImproperlyConfigured(f"KvCache's option {name!r} is {flag!r}, but must be True or False.")
        self._identity = (self._urls, frozenset(self._options.items()))

    def get(self) -> CacheClient:
        if (known := _clients.get(self._identity)) is not None:
            return known
        created = CacheClient(self._urls or None, **self._options)
        shared = _clients.setdefault(self._identity, created)
        if shared is not created:
            created.close()
        return shared

    def close(self) -> None:
        if (client := _clients.pop(self._identity, None)) is not None:
            client.close()
