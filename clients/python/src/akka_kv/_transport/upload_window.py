"""The rule for uploads of docs/design/clients.md."""

from bisect import bisect_left, insort
from typing import NamedTuple

# Bodies up to this size have a window of their own, and so never wait for a large one.
SMALL_BODY = 2 * 1024
# What all nodes together take without any proof. With the default attempt timeout, 30 KB a second carry it.
FLOOR = 128 * 1024
# The share of the attempt timeout for which a delivery counts, from when it was sent.
_MEMORY = 0.4
# With that memory, a full window needs 0.6 attempt timeouts at the speed that was proved.
_GROWTH = 1.5


def needs_window(body_size: int, urls: int) -> bool:
    """The limit on a node's requests keeps smaller bodies within the floor."""
    return body_size * urls > SMALL_BODY


class Delivery(NamedTuple):
    """An upload that a node has served. `in_flight` is the bytes on their way there when it began, with its own."""

    sent_at: float
    size: int
    in_flight: int


class UploadWindow:
    """The limit on the bytes in flight to one node.

    It goes by what the node has just taken, since a delay does not say whether the link, the distance or a disk is
    slow. It is for one thread at a time.
    """

    def __init__(self, urls: int, attempt_timeout: float) -> None:
        self._floor = FLOOR / urls
        self._memory = attempt_timeout * _MEMORY
        # Both lists are in the order of sending. A peak had more in flight than any later delivery.
        self._deliveries: list[Delivery] = []
        self._peaks: list[Delivery] = []
        self._bytes = 0

    def size_at(self, now: float) -> float:
        """An upload may start while fewer bytes than this are in flight."""
        self._forget_before(now - self._memory)
        credit = min(self._bytes, self._peaks[0].in_flight) if self._peaks else 0
        return self._floor + _GROWTH * credit

    def delivered(self, delivery: Delivery) -> None:
        self._bytes += delivery.size
        insort(self._deliveries, delivery)
        first = later = bisect_left(self._peaks, delivery)
        if later == len(self._peaks) or self._peaks[later].in_flight < delivery.in_flight:
            while first and self._peaks[first - 1].in_flight <= delivery.in_flight:
                first -= 1
            self._peaks[first:later] = [delivery]

    def _forget_before(self, moment: float) -> None:
        del self._peaks[: bisect_left(self._peaks, (moment,))]
        if count := bisect_left(self._deliveries, (moment,)):
            forgotten = sum(delivery.size for delivery in self._deliveries[:count])
            del self._deliveries[:count]
            self._bytes -= forgotten
