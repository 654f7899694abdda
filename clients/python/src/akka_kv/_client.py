import math
import os
from abc import ABC, abstractmethod
from collections.abc import Iterable

from ._arguments import Duration, check_duration, check_flag
from ._settings import Settings, resolve_api_key, resolve_plain_api_key, resolve_tls, resolve_urls
from ._transport.ring import Ring
from ._transport.runtime import Runtime

# A shorter failure may be a restart, or a moment of overload.
_OUTAGE = 1.0


class BaseKv(ABC):
    """What the clients of both styles share."""

    @staticmethod
    @abstractmethod
    def _runtime(settings: Settings) -> Runtime: ...

    @staticmethod
    def _longest_outage(timeout: float) -> float:
        """The outage after which calls fail fast even without `fail_fast`."""
        return math.inf

    def __init__(
        self,
        urls: str | Iterable[str] | None = None,
        *,
        api_key: str | None = None,
        allow_plain_api_key: bool | None = None,
        ca_file: str | os.PathLike[str] | None = None,
        timeout: Duration = 15,
        attempt_timeout: Duration = 5,
        watch_idle_timeout: Duration = 15,
        fail_fast: bool = False,
        follow_new_ring: bool = False,
    ) -> None:
        """Checks the options, and connects only when it is first used. Times are seconds or a `timedelta`.

        Args:
            urls: The nodes, as a list or with commas. By default KV_URL, or else http://localhost:8080.
            api_key: By default KV_API_KEY. It is sent only over HTTPS, or to loopback.
            allow_plain_api_key: Sends it over plain HTTP too, as to a service mesh. By default, if KV_PLAIN_API_KEY
                is "on".
            ca_file: A PEM file with the only CAs to trust. By default KV_CA, or else those of the system.
            timeout: The time for a call with all its retries, or for a page of a listing.
            attempt_timeout: The time that one node has to answer. A transaction gets up to 2.5 times as much. An
                answer that is still arriving gets more, as long as `timeout` leaves time for another attempt.
            watch_idle_timeout: The silence after which a watch moves to another node.
            fail_fast: For a cache. While all nodes have been failing or silent for a second, a call gives up after a
                twentieth of `attempt_timeout`.
            follow_new_ring: Whether to go on when the URLs lead to a new ring, as after a restore. A new ring may be
                empty, so turn it on only if the program can bear to lose all its keys.
        """
        resolved = resolve_urls(urls)
        timeout = check_duration("timeout", timeout)
        settings = Settings(
            resolved,
            resolve_api_key(api_key),
            resolve_plain_api_key(allow_plain_api_key),
            resolve_tls(ca_file, resolved),
            timeout,
            check_duration("attempt_timeout", attempt_timeout),
            check_duration("watch_idle_timeout", watch_idle_timeout),
            _OUTAGE if check_flag("fail_fast", fail_fast) else self._longest_outage(timeout),
            check_flag("follow_new_ring", follow_new_ring),
        )
        self._last_ring = Ring(settings, self._runtime)

    def __repr__(self) -> str:
        return f"{type(self).__name__}({','.join(self._last_ring.settings.urls)!r})"

    def _ring(self) -> Ring:
        while (ring := self._last_ring).is_inherited:
            self._last_ring = ring.heir()
        return ring
