from collections.abc import Iterable
from dataclasses import dataclass
from typing import TypeVar

from .._clock import monotonic
from .._errors import KvError, OutcomeUnknownError, UnavailableError, restate
from .extension import Extension
from .node import Node
from .queue import Queue
from .request import Request
from .retry import RetryRule, after_failures, is_early_expiry, is_transient
from .ring import TIME_INQUIRY, Ring, stop_error
from .runtime import Signal, Signals
from .schedule import Schedule
from .upload_window import SMALL_BODY, Delivery, needs_window

T = TypeVar("T")

# The share of the attempt timeout that a call gets while it fails fast, by default 250 ms.
# Probes have the whole attempt timeout, and so find even a slow ring when it is back.
_WHILE_DOWN = 0.05

_EARLY_EXPIRY_PAUSE = 1.0


@dataclass(frozen=True, slots=True)
class Options:
    """How a call differs from an ordinary one.

    Attributes:
        deadline: Unlike the client's timeout, no wait behind uploads moves it.
        stops: The signals that end the call, in place of the client's closing.
        finishes_attempt: A stop prevents further attempts, but lets the present one get its answer.
        preferred_url: The node to ask first, unless that node is avoided.
        skips_queue: Neither waits in a queue, nor makes others wait.
        is_urgent: For a lock, which must not run out. Shortens the pauses that nodes ask for.
        tries_once: The first attempt that fails ends the call.
    """

    deadline: float | None = None
    attempt_timeout: float | None = None
    stops: Signals | None = None
    finishes_attempt: bool = False
    preferred_url: str | None = None
    skips_queue: bool = False
    is_urgent: bool = False
    tries_once: bool = False


ORDINARY = Options()


async def send(ring: Ring, request: Request[T], options: Options = ORDINARY) -> T:
    """Repeats the request, on any node, for as long as that is safe and the deadline allows."""
    call = Call(ring, options, request.contended_key)
    rule = RetryRule(request.effect)
    while rule.may_repeat and (attempt := await call.attempt(request)):
        result = attempt[1]
        if not isinstance(result, KvError):
            return result
        if not await call.outwait(result):
            rule.failed(result)
        if options.tries_once:
            break
    raise rule.final_error(call.fails_fast)


class Call:
    """The attempts of one call. Each waits until a node is due, and then for its turn."""

    def __init__(self, ring: Ring, options: Options = ORDINARY, contended_key: str | None = None) -> None:
        now = monotonic()
        self._ring = ring
        self._options = options
        self._is_contended = bool(contended_key)
        self._stops = (ring.closed,) if options.stops is None else options.stops
        self._schedule = Schedule(ring.order(contended_key, options.preferred_url))
        self._deadline = options.deadline or now + ring.settings.timeout
        # The latest deadline of any attempt so far. One that fails fast may end before an earlier one would have.
        self.not_after = now
        # That of the last attempt, without its time in queues.
        self.last_duration = 0.0
        # The time that must be left after a pause for another attempt to be made.
        self._reserve = 0.0
        self._entered: list[Queue] = []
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
            elif attempt := await self._send_in_turn(node, request):
                return attempt

    def back_off(self, node: Node, error: KvError) -> None:
        now = monotonic()
        if self._options.is_urgent:
            self._schedule.failed(node, error, now, (self._deadline - now) / 4 + after_failures(1))
        elif error.retry_after is not None and error.outcome == "not-applied" and error.code != "not-ready":
            self._schedule.refused(node, error.retry_after, now)
            # A busy node holds requests, and a write that the deadline cuts off there has an unknown outcome.
            self._reserve = min(self.last_duration * 2, self._ring.settings.attempt_timeout / 2)
        else:
            self._schedule.failed(node, error, now)

    async def outwait(self, error: KvError) -> bool:
        """Pauses if the key has expired early, which often lasts only a moment. Returns whether to try again.

        A lock, which skips the queue, does not: for it, the key is taken.
        """
        now = monotonic()
        # The next attempt needs time too, or the deadline would leave its outcome unknown.
        if not is_early_expiry(error) or self._options.skips_queue or now + 2 * _EARLY_EXPIRY_PAUSE > self._deadline:
            return False
        await self._ring.runtime.wait(now + _EARLY_EXPIRY_PAUSE, *self._stops)
        return True

    def renew_deadline(self) -> None:
        """For a call of which a part was served."""
        self._deadline = monotonic() + self._ring.settings.timeout

    async def _send_in_turn(self, best: Node, request: Request[T]) -> tuple[Node, T | KvError] | None:
        try:
            size = len(request.body or b"")
            is_upload = needs_window(size, len(self._ring.nodes))
            node = await self._enter_window(best, size) if is_upload else best
            attempt = None
            if node and await self._enter_any((node.queue,), 1) and self._is_still_best(node):
                attempt = node, await self._send(node, request, node.uploads_of(size).load if is_upload else 0)
            # Not in a `finally`, where the exception of a signal handler would leave a place taken for ever.
            self._leave_queues()
            return attempt
        except BaseException:
            self._leave_queues()
            raise

    async def _enter_window(self, best: Node, size: int) -> Node | None:
        """Goes to the first node that has room, so that no upload waits for those to a hung node.

        But small conditional writes stay with their key's node, since they would outbid each other elsewhere.
        """
        stays = self._is_contended and size <= SMALL_BODY
        candidates = (best,) if stays else (best, *self._schedule.alternatives_to(best, monotonic()))
        nodes: dict[Queue, Node] = {node.uploads_of(size): node for node in candidates}
        admitting = await self._enter_any(nodes, size)
        for queue in self._entered:
            if queue is not admitting:
                queue.leave(self)
        return nodes[admitting] if admitting else None

    def _is_still_best(self, node: Node) -> bool:
        """The node may have failed while the call waited."""
        return not node.is_avoided or self._schedule.next(monotonic())[0].is_avoided

    def _leave_queues(self) -> None:
        for queue in reversed(self._entered):
            queue.leave(self)
        self._entered.clear()

    async def _enter_any(self, queues: Iterable[Queue], weight: int) -> Queue | None:
        """Returns the first queue that admits the call, which must later leave them all.

        Time in a queue that moves is not counted: a burst is slow, but no call fails for it.
        """
        turns: dict[Queue, Signal] = {}
        for queue in queues:
            self._entered.append(queue)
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

    async def _send(self, node: Node, request: Request[T], in_flight: int) -> T | KvError:
        ring, options = self._ring, self._options
        sent_at = monotonic()
        timeout = options.attempt_timeout or ring.settings.attempt_timeout
        deadline = min(sent_at + timeout, self._deadline)
        if request.expires:
            self.not_after = max(self.not_after, deadline)
        stops = () if options.finishes_attempt else self._stops
        size = len(request.body or b"")
        extension = Extension(
            sent_at,
            timeout,
            self._deadline,
            is_deadline_fixed=options.deadline is not None,
            follows_answer=options.is_urgent or not options.attempt_timeout,
            call=self,
        )
        try:
            ring.on_link.add(extension)
            result = await ring.send_once(node, request, deadline, stops, extension)
        except BaseException:
            # Otherwise, callers who cancel early would never leave a node that hangs.
            if len(ring.nodes) > 1:
                node.is_avoided = True
            raise
        finally:
            ring.on_link.discard(extension)
        self._deadline = extension.limit
        now = monotonic()
        self.last_duration = now - sent_at
        if not isinstance(result, KvError) or not is_transient(result):
            if in_flight:
                ring.delivered(node, Delivery(sent_at, size, in_flight), now)
            node.served(now)
        elif not stop_error(self._stops):
            node.failed(result, sent_at, now)
            self.back_off(node, result)
        return result
