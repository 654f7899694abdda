import math
from typing import NamedTuple

from .._interpreter import Mutex

# A request up to this size does not time out because of its size.
_MIN = 4 * 1024
# The share of the attempt timeout after which a failure counts as a timeout, since a proxy may give up first.
_LATE = 0.4
# Any two requests in a row exceed the limit, so eight of a quarter's size hold all that has timed out.
_REQUESTS = 8


class FailedRequest(NamedTuple):
    """A request of a batch that has failed as a whole."""

    operations: int
    size: int
    duration: float


class BatchCut:
    """Makes a few requests smaller after one has timed out, so that the caller's repeat gets through a slow link.

    They are counted, since the timeout may have had another cause than size.
    """

    def __init__(self, attempt_timeout: float) -> None:
        self._late = attempt_timeout * _LATE
        self._limit = math.inf
        self._left = 0
        self._mutex = Mutex()

    def ended(self, failures: list[FailedRequest]) -> None:
        """Takes one batch's failures. Those of several batches do not add up, or the cut would outlast an outage."""
        sizes = [one.size for one in failures if one.operations > 1 and one.size > _MIN and one.duration > self._late]
        if sizes:
            with self._mutex:
                self._limit = min(self._limit, max(min(sizes) / 4, _MIN))
                self._left = max(self._left, _REQUESTS * len(sizes))

    def try_split(self, size: int) -> bool:
        """Whether a request must end before it reaches this size. If so, it is counted."""
        if size <= self._limit:
            return False
        with self._mutex:
            self._left = max(self._left - 1, 0)
            if not self._left:
                self._limit = math.inf
        return True
