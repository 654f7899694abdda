"""Transactions, and the wire format that they share with batches."""

import json
from base64 import b64decode
from collections.abc import Callable, Iterable
from typing import Any, TypeVar

from .._arguments import wrong_type
from .._entry import decode_entry
from .._operations import Add, Check, Get, Operation, Result
from .._transport.call import Options, send
from .._transport.request import Request
from .._transport.ring import Ring
from .._transport.runtime import Answer

T = TypeVar("T")

# A usual attempt covers two of a node's deadlines, and a transaction may take five.
_TIME_FACTOR = 2.5


async def transact(ring: Ring, operations: Iterable[Operation]) -> list[Result]:
    request = post("/v0/transaction", check_operations(operations), lambda _, *pair: decode_result(*pair))
    settings = ring.settings
    timeout = settings.attempt_timeout * _TIME_FACTOR
    if request.effect == "read":
        # Reads can be repeated, so a node that hangs must leave time for another.
        timeout = min(timeout, max(settings.attempt_timeout, settings.timeout / 2))
    return await send(ring, request, Options(attempt_timeout=timeout))


def check_operations(operations: Iterable[Operation]) -> list[Operation]:
    checked = list(operations)
    for index, operation in enumerate(checked):
        if not isinstance(operation, Operation):
            raise wrong_type(f"Operation {index}", "a Get, Put, Delete, Add or Check", operation)
    return checked


def post(
    path: str, operations: list[Operation], decode: Callable[[str, Operation, dict[str, Any]], T]
) -> Request[list[T]]:
    """`decode` gets the node's URL, an operation and its result."""

    def read(answer: Answer) -> list[T]:
        results = json.loads(answer.body)["results"]
        return [decode(answer.url, operation, wire) for operation, wire in zip(operations, results, strict=True)]

    body = b'{"operations":[%b]}' % b",".join(operation._json for operation in operations)
    written = next((operation.key for operation in operations if not isinstance(operation, (Get, Check))), None)
    headers = {"Content-Type": "application/json"}
    return Request("POST", path, "write" if written else "read", read, body, headers.copy, written)


def decode_result(operation: Operation, wire: dict[str, Any]) -> Result:
    version = wire.get("version")
    if isinstance(operation, Add):
        return Result(operation.key, version, counter=int(b64decode(wire["value"])))
    if isinstance(operation, Get) and wire["status"] != 404:
        return Result(operation.key, version, decode_entry(wire))
    return Result(operation.key, version)
