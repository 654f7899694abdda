from collections import defaultdict, deque
from collections.abc import Iterable, Iterator
from itertools import count
from typing import Any

from .._arguments import UNSET
from .._errors import KvError, OutcomeUnknownError, RefusedError, UnavailableError
from .._operations import Check, Conditional, Get, Operation, Result
from .._transport.batch_cut import BatchCut, FailedRequest
from .._transport.call import Call, Options
from .._transport.node import Node
from .._transport.request import error_of
from .._transport.retry import Effect, RetryRule
from .._transport.ring import Ring
from .._transport.upload_window import FLOOR
from .transaction import check_operations, decode_result, post

_MAX_OPERATIONS = 256
# A quarter of the usual limit, since a node with little memory takes less.
_MAX_BYTES = 1 << 20
# An operation's 503 has no Retry-After of its own.
_BUSY_PAUSE = 1.0


class _Item:
    """One operation, and what its attempts have brought so far."""

    def __init__(self, operation: Operation) -> None:
        self.operation = operation
        self.rule = RetryRule(_effect_of(operation))
        self.success: Result | None = None
        self.not_after: float | None = None

    def result(self, fails_fast: bool) -> Result:
        if self.success:
            return self.success
        error = self.rule.final_error(fails_fast)
        if isinstance(error, OutcomeUnknownError):
            error.not_after = self.not_after
        return Result(self.operation.key, error=error)

    @property
    def is_pending(self) -> bool:
        return not self.success and self.rule.may_repeat


async def batch(ring: Ring, operations: Iterable[Operation]) -> list[Result]:
    items = [_Item(operation) for operation in check_operations(operations)]
    rest = deque(_in_waves(items))
    failures: list[FailedRequest] = []
    node: Node | None = None
    try:
        while rest:
            # A batch stays with one node, whose window then says how large a request arrives in time.
            room = max(node.uploads_of(_MAX_BYTES).room if node else 0, FLOOR)
            call = Call(ring, Options(preferred_url=node.url if node else None))
            # At a ring that hangs, each further piece would cost another timeout.
            cut = None if failures else ring.batch_cut
            node = await _send(call, _take_chunk(rest, min(room, _MAX_BYTES), cut), failures)
            if not node:
                outage = "The operation was not sent, since earlier ones of its batch ran out of time."
                _fail_request(list(rest), UnavailableError(outage))
                break
    finally:
        # The cut is for the caller's repeat, so the rest of this batch must not use it up.
        ring.batch_cut.ended(failures)
    fails_fast = ring.fails_fast
    return [item.result(fails_fast) for item in items]


async def _send(call: Call, chunk: list[_Item], failures: list[FailedRequest]) -> Node | None:
    """Returns the last node that was asked, or None if the time has run out without any operation being settled."""
    pending = chunk
    node = None
    while pending:
        request = post("/v0/batch", [item.operation for item in pending], _decode)
        request.expires = request.effect != "read"
        attempt = await call.attempt(request)
        if not attempt:
            break
        node, results = attempt
        for item in pending:
            item.not_after = call.not_after
        if isinstance(results, KvError):
            failures.append(FailedRequest(len(pending), len(request.body or b""), call.last_duration))
            _fail_request(pending, results)
        else:
            if error := _settle(pending, results):
                call.back_off(node, error)
            if not all(item.is_pending for item in pending):
                call.renew_deadline()
        pending = [item for item in pending if item.is_pending]
    return node if len(pending) < len(chunk) else None


def _decode(url: str, operation: Operation, wire: dict[str, Any]) -> Result | KvError:
    status = wire["status"]
    if status < 300 or status == 404:
        return decode_result(operation, wire)
    return error_of(url, status, wire.get("problem"), _BUSY_PAUSE if status == 503 else None, wire.get("version"))


def _settle(sent: list[_Item], results: list[Result | KvError]) -> KvError | None:
    """Returns an error for which an operation is to be repeated after a pause, if any."""
    setback = None
    for item, result in zip(sent, results, strict=True):
        if isinstance(result, Result):
            item.success = result
        # Otherwise other gets have filled the answer, and the next request is without them.
        elif result.code != "results-too-large" or len(sent) == 1:
            item.rule.failed(result)
            if item.is_pending:
                setback = setback or result
    return setback


def _fail_request(sent: list[_Item], error: KvError) -> None:
    """A node refuses a whole request for one invalid or forbidden operation. The others are then sent without it."""
    if isinstance(error, RefusedError) and error.operation is not None:
        sent = [sent[error.operation]]
        # The index counts within the request, and would mislead the caller.
        error.operation = None
    for item in sent:
        item.rule.failed(error)


def _in_waves(items: list[_Item]) -> list[_Item]:
    """The first operations of all keys, then the second ones, and so on, so that a repeated key seldom ends a chunk."""
    waves: defaultdict[str, Iterator[int]] = defaultdict(count)
    wave_of = {item: next(waves[item.operation.key]) for item in items}
    return sorted(items, key=wave_of.__getitem__)


def _take_chunk(rest: deque[_Item], room: float, cut: BatchCut | None) -> list[_Item]:
    """A request may name a key only once, so a repeated key begins the next chunk."""
    chunk: dict[str, _Item] = {}
    size = 0
    while rest and len(chunk) < _MAX_OPERATIONS:
        operation = rest[0].operation
        size += len(operation._json) + 1
        if chunk and (size > room or operation.key in chunk or (cut and cut.try_split(size))):
            break
        chunk[operation.key] = rest.popleft()
    return list(chunk.values())


def _effect_of(operation: Operation) -> Effect:
    if not isinstance(operation, Conditional):
        return "write"
    if operation.if_value is not UNSET or (isinstance(operation, (Get, Check)) and operation._has_condition):
        raise ValueError("Only a transaction takes a Check, a Get with a condition, or if_value. Use transact.")
    if isinstance(operation, Get):
        return "read"
    return "write" if operation.if_version is UNSET else "versioned-write"
