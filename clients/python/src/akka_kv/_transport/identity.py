from .._errors import log
from .._interpreter import Mutex
from .runtime import Signal

# The name of a ring whose founders have not all started.
UNNAMED = "none"

# Too many in a row for a load balancer that still has the client's ring, and picks nodes by chance.
_ANSWERS_BEFORE_MOVING = 48
_BEFORE_MOVING = 1.0
# A ring that reappears may share a load balancer with the other, and the client must not alternate.
_BEFORE_RETURNING = 60.0


class RingIdentity:
    """Keeps a client on one ring, by the name that nodes give in Kv-Ring.

    Requests carry that name, and nodes of other rings refuse them. The client moves only when all its live URLs have
    led to one other ring, the `successor`, for a while. `leaving` is set then, and replaced.
    """

    def __init__(self, urls: list[str], timeout: float, may_move: bool) -> None:
        """`timeout` is that of a call. A shorter outage of a URL may be a restart."""
        self.name: str | None = None
        self.successor: str | None = None
        self.leaving = Signal()
        self._urls = urls
        self._timeout = timeout
        self._may_move = may_move
        self._heard: dict[str, str] = {}
        self._silent_since: dict[str, float] = {}
        self._left: set[str] = set()
        self._successor_since = 0.0
        self._successor_answers = 0
        self._mutex = Mutex()

    def offer(self, name: str) -> None:
        """Chooses the ring, unless one is chosen."""
        with self._mutex:
            if self.name is None and name != UNNAMED:
                self.name = name

    def hear(self, url: str, name: str, now: float) -> str | None:
        """Returns why an answer with this name must not be used, if it is from another ring."""
        with self._mutex:
            own = self.name or name
            self._heard[url] = name
            self._silent_since.pop(url, None)
            if name != own and self._may_move and self._is_only_ring(name, now):
                self._hear_successor(own, name, now)
            else:
                self.successor = None
        if name == own:
            return None
        advice = (
            "The client changes rings only once most of its URLs lead to the new one, and no other answers."
            if self._may_move
            else "Check the URL. To use that ring, restart this program, or turn on follow_new_ring."
        )
        return f"{url} belongs to the ring {name}, but this client uses the ring {own}. {advice}"

    def miss(self, url: str, now: float) -> None:
        """For a request that has got no node's answer."""
        with self._mutex:
            self._silent_since.setdefault(url, now)

    def _is_only_ring(self, name: str, now: float) -> bool:
        leading = {url for url, heard in self._heard.items() if heard == name}
        dead = {
            url for url, since in self._silent_since.items() if url not in self._heard or now - since >= self._timeout
        }
        # A stray URL must not draw the client away just because its own ring is down.
        return len(leading | dead) == len(self._urls) and len(leading) * 2 > len(self._heard)

    def _hear_successor(self, own: str, name: str, now: float) -> None:
        if self.successor != name:
            self.successor = name
            self._successor_since = now
            self._successor_answers = 0
        self._successor_answers += 1
        wait = _BEFORE_RETURNING if name in self._left else _BEFORE_MOVING
        if self._successor_answers < _ANSWERS_BEFORE_MOVING or now - self._successor_since < wait:
            return
        log.warning("The client has moved from the ring %s to the ring %s, to which its URLs now lead.", own, name)
        leaving = self.leaving
        self.leaving = Signal()
        self._left.add(own)
        self.successor = None
        leaving.set()
        self.name = None if name == UNNAMED else name
