from collections.abc import Iterable
from dataclasses import dataclass
from time import monotonic
from typing import TypeVar

from .._errors import KvError, OutcomeUnknownError, UnavailableError, restate
from .node import Node
from .queue import SMALL_BODY, Queue
from .request import Request
from .retry import TRANSIENT, RetryRule, after_failures
from .ring import TIME_INQUIRY, Ring, stop_error
from .runtime import Signal, Signals
from .schedule import Schedule

T = TypeVar("T")

# The share of the attempt timeout that a call gets while it fails fast, by default 250 ms.
# Probes have the whole attempt timeout, and so find even a slow ring when it is back.
_WHILE_DOWN = 0.05


@dataclass(frozen=True, slots=True)
class Options:
    """How a call differs from an ordinary one.

    Attributes:
        stops: The signals that end the call, in place of the client's closing.
        finishes_attempt: A stop prevents further attempts, but lets the present one get its answer.
        preferred_url: The node to ask first, unless that node is avoided.
        skips_queue: Neither waits in a queue, nor makes others wait.
        is_urgent: Shortens the pauses that nodes ask for, since a lock must not run out during one.
    """

    deadline: float | None = None
    attempt_timeout: float | None = None
    stops: Signals | None = None
    finishes_attempt: bool = False
    preferred_url: str | None = None
    skips_queue: bool = False
    is_urgent: bool = False


ORDINARY = Options()


async def send(ring: Ring, request: Request[T], options: Options = ORDINARY) -> T:
    """Repeats the request, on any node, for as long as that is safe and the deadline allows."""
    call = Call(ring, options, request.contended_key)
    rule = RetryRule(request.effect)
    while rule.may_repeat and (attempt := await call.attempt(request)):
        result = attempt[1]
        if not isinstance(result, KvError):
            return result
        rule.failed(result)
    raise rule.final_error(call.fails_fast)


class Call:
    """The attempts of one call. Each waits until a node is due, and then for its turn."""

    def __init__(self, ring: Ring, options: Options = ORDINARY, contended_key: str | None = None) -> None:
        now = monotonic()
        self._ring = ring
        self._options = options
        self._stops = (ring.closed,) if options.stops is None else options.stops
        self._schedule = Schedule(ring.order(contended_key, options.preferred_url))
        self._deadline = options.deadline or now + ring.settings.timeout
        # The latest deadline of any attempt so far. One that fails fast may end before an earlier one would have.
        self.not_after = now
        self._last_duration = 0.0
        # The time that must be left after a pause for another attempt to be made.
        self._reserve = 0.0
        ring.probe_avoided(now)

    @property
    def fails_fast(self) -> bool:
        """Watches and locks skip the queues, and keep their own times."""
        return self._ring.fails_fast and not self._options.skips_queue

    async def attempt(self, request: Request[T]) -> tuple[Node, T | KvError] | None:
        """Returns None if no node was due and free before the deadline."""
        ring = self._ring
        if request.expires and ring.clock_offset is None:
            if not (inquiry := await self.attempt(TIME_INQUIRY)):
                return None
            node, told = inquiry
            if isinstance(told, OutcomeUnknownError):
                return node, restate(UnavailableError, "The client could not learn the ring's time.", told)
            if isinstance(told, KvError):
                return node, told
            ring.clock_offset = told
        refusal = None if ring.check.is_passed else await ring.check.run(self._deadline, self._stops)
        while True:
            now = monotonic()
            node, wait = self._schedule.next(now)
            if refusal := refusal or stop_error(self._stops):
                return node, refusal
            if self.fails_fast:
                if wait:
                    return None
                if node.is_avoided:
                    self._deadline = min(self._deadline, now + ring.settings.attempt_timeout * _WHILE_DOWN)
            if now + (wait and wait + self._reserve) >= self._deadline:
                return None
            if wait:
                await ring.runtime.wait(now + wait, *self._stops)
            elif self._options.skips_queue:
                return node, await self._send(node, request, 0)
            elif len(request.body or b"") > SMALL_BODY:
                if attempt := await self._upload(node, request):
                    return attempt
            elif attempt := await self._send_in_turn(node, request, None):
                return attempt

    def back_off(self, node: Node, error: KvError) -> None:
        now = monotonic()
        if self._options.is_urgent:
            self._schedule.failed(node, error, now, (self._deadline - now) / 4 + after_failures(1))
        elif error.retry_after is not None and error.outcome == "not-applied" and error.code != "not-ready":
            self._schedule.refused(node, error.retry_after, now)
            # A busy node holds requests, and a write that the deadline cuts off there has an unknown outcome.
            self._reserve = min(self._last_duration * 2, self._ring.settings.attempt_timeout / 2)
        else:
            self._schedule.failed(node, error, now)

    def renew_deadline(self) -> None:
        """For a call of which a part was served."""
        self._deadline = monotonic() + self._ring.settings.timeout

    async def _upload(self, best: Node, request: Request[T]) -> tuple[Node, T | KvError] | None:
        """Goes to the first node that has room in its window, so that no upload waits for those to a hung node."""
        now = monotonic()
        nodes = {node.uplink.queue_at(now): node for node in (best, *self._schedule.alternatives_to(best, now))}
        try:
            link = await self._enter_any(nodes, len(request.body or b""))
            for other in nodes.keys() - {link}:
                other.leave(self)
            return await self._send_in_turn(nodes[link], request, link) if link else None
        finally:
            for each in nodes:
                each.leave(self)

    async def _send_in_turn(
        self, node: Node, request: Request[T], link: Queue | None
    ) -> tuple[Node, T | KvError] | None:
        try:
            if not await self._enter_any((node.queue,), 1):
                return None
            # The node may have failed while the call waited.
            if node.is_avoided and not self._schedule.next(monotonic())[0].is_avoided:
                return None
            return node, await self._send(node, request, link.load if link else 0)
        finally:
            node.queue.leave(self)

    async def _enter_any(self, queues: Iterable[Queue], weight: int) -> Queue | None:
        """Returns the first queue that admits the call, which must then leave them all.

        Time in a queue that moves is not counted: a burst is slow, but no call fails for it.
        """
        turns: dict[Queue, Signal] = {}
        for queue in queues:
            if not (turn := queue.enter(self, weight)):
                return queue
            turns[queue] = turn
        left = self._deadline - monotonic()
        while True:
            await self._ring.runtime.wait(self._deadline, *turns.values(), *self._stops)
            self._deadline = max(self._deadline, *(queue.served_at + left for queue in turns))
            if monotonic() >= self._deadline or stop_error(self._stops):
                return None
            for queue, turn in turns.items():
                if turn.is_set:
                    return queue

    async def _send(self, node: Node, request: Request[T], upload: int) -> T | KvError:
        ring, options = self._ring, self._options
        sent_at = monotonic()
        deadline = min(sent_at + (options.attempt_timeout or ring.settings.attempt_timeout), self._deadline)
        if request.expires:
            self.not_after = max(self.not_after, deadline)
        try:
            result = await ring.send_once(node, request, deadline, () if options.finishes_attempt else self._stops)
        except BaseException:
            # Otherwise, callers who cancel early would never find out that the node hangs.
            node.is_avoided = True
            raise
        now = monotonic()
        self._last_duration = now - sent_at
        if upload:
            node.uplink.measured(upload, sent_at, now, not isinstance(result, TRANSIENT))
        if not isinstance(result, TRANSIENT):
            node.served(now)
        elif not stop_error(self._stops):
            node.failed(result, sent_at, now)
            self.back_off(node, result)
        return result
