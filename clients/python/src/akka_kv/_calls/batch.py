from collections import deque
from collections.abc import Iterable
from typing import Any

from .._arguments import UNSET
from .._clock import monotonic
from .._errors import KvError, OutcomeUnknownError, RefusedError, UnavailableError
from .._operations import Check, Conditional, Get, Operation, Result
from .._transport.batch_size import BatchSize
from .._transport.call import Call
from .._transport.request import error_of
from .._transport.retry import Effect, RetryRule
from .._transport.ring import Ring
from .transaction import check_operations, decode_result, post

_MAX_OPERATIONS = 256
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
    rest = deque(items)
    while rest:
        if not await _send(Call(ring), _take_chunk(rest, ring.batch_size), ring.batch_size):
            outage = UnavailableError("The operation was not sent, since earlier ones of its batch ran out of time.")
            _fail_request(list(rest), outage)
            break
    fails_fast = ring.fails_fast
    results = [item.result(fails_fast) for item in items]
    if not any(isinstance(result.error, OutcomeUnknownError) for result in results):
        ring.batch_size.recover()
    return results


async def _send(call: Call, chunk: list[_Item], size: BatchSize) -> bool:
    """Returns False if the time has run out without any operation being settled."""
    pending = chunk
    while pending:
        # The limit may have fallen with the last attempt.
        sent = _take_chunk(deque(pending), size)
        request = post("/v0/batch", [item.operation for item in sent], _decode)
        request.expires = request.effect != "read"
        attempt = await call.attempt(request)
        if not attempt:
            break
        node, results = attempt
        size.record(len(request.body or b""), call.last_duration, not isinstance(results, KvError), monotonic())
        for item in sent:
            item.not_after = call.not_after
        if isinstance(results, KvError):
            _fail_request(sent, results)
        else:
            if error := _settle(sent, results):
                call.back_off(node, error)
            if not all(item.is_pending for item in sent):
                call.renew_deadline()
        pending = [item for item in pending if item.is_pending]
    return len(pending) < len(chunk)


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


def _take_chunk(rest: deque[_Item], size: BatchSize) -> list[_Item]:
    """A request may name a key only once, so a repeated key begins the next chunk."""
    chunk: dict[str, _Item] = {}
    room = size.limit_at(monotonic())
    while rest and len(chunk) < _MAX_OPERATIONS:
        operation = rest[0].operation
        room -= len(operation._json) + 1
        if chunk and (room < 0 or operation.key in chunk):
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
