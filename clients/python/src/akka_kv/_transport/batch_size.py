import math

# A request up to this size does not time out because of its size.
_MIN = 4 * 1024
# What a request may have without any proof.
_FIRST = 128 * 1024
# A quarter of the usual limit, since a node with little memory takes less.
_MAX = 1024 * 1024
# The share of the attempt timeout within which twice the bytes would still have been in time.
_QUICK = 0.4


class BatchSize:
    """The limit on the bytes of one request of a batch.

    A request must cross the link within an attempt timeout, so the client's batches share what earlier requests have
    shown. Threads race for the limit, and whichever wins leaves a valid one.
    """

    def __init__(self, attempt_timeout: float) -> None:
        self._quick = attempt_timeout * _QUICK
        self._limit = _FIRST
        self._proved_at = -math.inf

    def limit_at(self, now: float) -> int:
        # The link may have slowed since.
        if now - self._proved_at > self._quick:
            self._limit = min(self._limit, _FIRST)
        return self._limit

    def record(self, size: int, duration: float, is_served: bool, now: float) -> None:
        is_quick = duration <= self._quick
        if is_served and is_quick and 2 * size >= self._limit:
            self._limit, self._proved_at = min(2 * size, _MAX), now
        elif not is_served and not is_quick and size > _MIN:
            self._limit = min(max(size // 4, _MIN), self._limit)

    def recover(self) -> None:
        """For a batch that leaves its caller nothing to repeat. The timeout may have had another cause than size."""
        self._limit = max(self._limit, _FIRST)
