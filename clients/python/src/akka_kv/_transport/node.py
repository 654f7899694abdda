import math
from collections.abc import Callable

from .._errors import KvError, log
from .._interpreter import Mutex
from .queue import Queue, UploadQueue
from .retry import after_failures
from .upload_window import SMALL_BODY, UploadWindow

# Each request takes a connection, so a burst of calls must queue.
_MAX_REQUESTS = 64


class Node:
    """What the client knows of a node. After a failure it is avoided, so that no write is risked where it may hang.

    Threads race for these fields, which only steer the choice of a node.
    """

    def __init__(self, url: str, new_window: Callable[[], UploadWindow]) -> None:
        self.url = url
        self.queue = Queue(lambda: _MAX_REQUESTS)
        self._small_uploads = UploadQueue(new_window())
        self._large_uploads = UploadQueue(new_window())
        self.is_avoided = False
        # The end of the last pause that the node has asked for.
        self.busy_until = -math.inf
        # Only the answer to a call ends the failing, since a ready node may lack a quorum.
        self._failing_since = math.inf
        self._failed_at = -math.inf
        self._heard_at = -math.inf
        self._failures = 0
        self._probe_at = -math.inf
        self._mutex = Mutex()

    @property
    def outage(self) -> float:
        """For how long the node has been seen failing or silent."""
        return self._failed_at - self._failing_since

    def uploads_of(self, body_size: int) -> UploadQueue:
        return self._large_uploads if body_size > SMALL_BODY else self._small_uploads

    def heard(self, now: float) -> None:
        """For a successful answer, even one that a slow link has not delivered whole."""
        self._heard_at = now
        self._failing_since = math.inf

    def served(self, now: float) -> None:
        self.queue.served_at = now
        # Small bodies may fill their window while they wait for a place behind reads.
        if self.queue.has_waiters:
            self._small_uploads.served_at = now
        self.heard(now)
        self.restore()

    def failed(self, error: KvError, sent_at: float, now: float) -> None:
        log.debug("%s", error)
        self._failing_since = min(self._failing_since, max(sent_at, self._heard_at))
        self._failed_at = now
        self._failures += 1
        self._probe_at = now + (error.retry_after or 0) + after_failures(self._failures)
        self.is_avoided = True

    def restore(self) -> None:
        if self.is_avoided:
            log.debug("%s is ready again.", self.url)
            self.is_avoided = False
            self._failures = 0
            self._probe_at = -math.inf

    def begin_probe(self, now: float, timeout: float) -> bool:
        """Whether a probe is due. One that never ends, as when its event loop stops, delays the next by `timeout`."""
        with self._mutex:
            if now < self._probe_at:
                return False
            self._probe_at = now + timeout
            return True
