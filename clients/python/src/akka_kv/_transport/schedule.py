import math

from .._errors import KvError
from .node import Node
from .request import UNTRUSTED
from .retry import after_failures, after_refusals

# A node's Retry-After keeps a call from other nodes for no longer than this.
_MAX_SHARED_PAUSE = 1.0


class Schedule:
    """Which node a call tries next, and when. `nodes` are in order of preference."""

    def __init__(self, nodes: list[Node]) -> None:
        self._nodes = nodes
        self._failures: dict[Node, int] = {}
        self._not_before: dict[Node, float] = {}
        self._refusals: list[Node] = []

    def next(self, now: float) -> tuple[Node, float]:
        """Of the nodes that are due soonest, one that is not avoided, and then the one that has failed least."""
        if not self._not_before and not self._nodes[0].is_avoided:
            return self._nodes[0], 0

        def wait_of(node: Node) -> float:
            return max(self._not_before.get(node, now) - now, 0)

        best = min(self._nodes, key=lambda node: (wait_of(node), node.is_avoided, self._failures.get(node, 0)))
        return best, wait_of(best)

    def alternatives_to(self, best: Node, now: float) -> list[Node]:
        """The other nodes that are due, and no more avoided than this one."""
        due = [node for node in self._nodes if node is not best and self._not_before.get(node, now) <= now]
        return [node for node in due if best.is_avoided or not node.is_avoided]

    def failed(self, node: Node, error: KvError, now: float, max_pause: float = math.inf) -> None:
        pause = after_failures(self._count_failure(node)) + (error.retry_after or 0)
        self._not_before[node] = math.inf if error.code == UNTRUSTED else now + min(pause, max_pause)

    def refused(self, node: Node, retry_after: float, now: float) -> None:
        """One busy node may just be stopping, so the call goes on at once.

        But nodes share their load, and asking each in turn would multiply it. So the pause holds for every node that
        is known to be busy, and from the second refusal on, a brief pause holds for the others.
        """
        brief = after_failures(len(self._refusals)) if self._refusals else 0
        self._refusals.append(node)
        self._count_failure(node)
        jitter = after_refusals(len(self._refusals))
        shared = jitter + min(retry_after, _MAX_SHARED_PAUSE)
        others = [other for other in self._nodes if other is not node]
        is_ring_busy = brief > 0 or any(other.busy_until > now for other in others)
        node.busy_until = now + retry_after
        self._not_before[node] = now + retry_after + jitter
        for other in others:
            # A node that may hang must not become the first choice just because the others pause.
            waits = other in self._refusals or other.busy_until > now or (is_ring_busy and other.is_avoided)
            self._not_before[other] = max(self._not_before.get(other, now), now + (shared if waits else brief))

    def _count_failure(self, node: Node) -> int:
        self._failures[node] = self._failures.get(node, 0) + 1
        return self._failures[node]
