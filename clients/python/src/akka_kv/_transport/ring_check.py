import math
from collections.abc import Awaitable, Callable
from functools import partial

from .._clock import monotonic
from .._errors import RefusedError, UnavailableError
from .._interpreter import Mutex
from .._settings import Settings
from .identity import UNNAMED, RingIdentity
from .node import Node
from .runtime import Runtime, Signal, Signals


class _Round:
    def __init__(self, ends_at: float) -> None:
        self.ends_at = ends_at
        self.rings: dict[Node, str | None] = {}
        self.first_at = math.inf
        self.has_first = Signal()
        self.is_over = Signal()
        self.is_cancelled = False

    def cancel(self) -> None:
        """For a round in which some nodes will never be heard. Calls then begin a new one."""
        self.is_cancelled = True
        self.is_over.set()


class RingCheck:
    """Asks all URLs for their ring before a client's first request.

    If a client simply kept to the first that answers, two processes with the same mixed URLs could choose different
    rings, and both hold one lock.
    """

    def __init__(
        self,
        nodes: list[Node],
        identity: RingIdentity,
        runtime: Runtime,
        ask: Callable[[Node], Awaitable[str | None]],
        settings: Settings,
    ) -> None:
        self.is_passed = len(nodes) == 1
        self._nodes = nodes
        self._identity = identity
        self._runtime = runtime
        self._ask = ask
        # The wait for the other answers after the first. A slower node is checked when it answers.
        self._patience = min(settings.attempt_timeout, settings.timeout) / 5
        self._duration = settings.attempt_timeout + self._patience
        self._round = _Round(-math.inf)
        self._mutex = Mutex()

    async def run(self, deadline: float, stops: Signals) -> RefusedError | None:
        """Returns why calls are refused, in which case the next call asks again."""
        while not self.is_passed and monotonic() < deadline and not any(stop.is_set for stop in stops):
            current = self._join()
            await self._runtime.wait(min(deadline, current.ends_at), current.has_first, current.is_over, *stops)
            if current.has_first.is_set:
                due = current.first_at + self._patience
                await self._runtime.wait(min(deadline, due), current.is_over, *stops)
                if not current.is_cancelled and (current.is_over.is_set or monotonic() >= due):
                    return self._conclude(current)
        return None

    def _join(self) -> _Round:
        fresh = _Round(monotonic() + self._duration)
        try:
            with self._mutex:
                if not self._round.is_over.is_set and monotonic() < self._round.ends_at:
                    return self._round
                self._round = fresh
            for node in self._nodes:
                self._runtime.spawn(partial(self._hear, fresh, node))
            return fresh
        except BaseException:
            fresh.cancel()
            raise

    async def _hear(self, current: _Round, node: Node) -> None:
        try:
            current.rings[node] = await self._ask(node)
        except BaseException:
            # Its event loop has ended.
            current.cancel()
            raise
        current.first_at = min(current.first_at, monotonic())
        current.has_first.set()
        if len(current.rings) == len(self._nodes):
            current.is_over.set()

    def _conclude(self, current: _Round) -> RefusedError | None:
        # Each call of a burst comes here, and must not wake all the others again.
        if not current.is_over.is_set:
            current.is_over.set()
        urls: dict[str, list[str]] = {}
        for node in self._nodes:
            if node not in current.rings and not node.is_avoided:
                now = monotonic()
                node.failed(UnavailableError(f"{node.url} is slow to name its ring."), now, now)
            if (name := current.rings.get(node)) and name != UNNAMED:
                urls.setdefault(name, []).append(node.url)
        if len(urls) > 1:
            lists = "; ".join(f"{name} at {', '.join(some)}" for name, some in urls.items())
            message = f"The client's URLs lead to {len(urls)} different rings: {lists}. Give it the nodes of one ring."
            return RefusedError(message, code="other-ring")
        for name in urls:
            self._identity.offer(name)
        self.is_passed = True
        return None
