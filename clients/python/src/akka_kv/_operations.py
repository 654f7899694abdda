"""The operations of batches and transactions. Each checks its arguments when it is made."""

import json
from base64 import b64encode
from dataclasses import KW_ONLY, dataclass, field
from typing import ClassVar

from ._arguments import (
    UNSET,
    Duration,
    Unset,
    Value,
    encode_condition,
    encode_increment,
    encode_key,
    encode_ttl,
    encode_value,
)
from ._entry import Entry
from ._errors import KvError


@dataclass(frozen=True)
class Operation:
    """The base of `Get`, `Put`, `Delete`, `Add` and `Check`."""

    _op: ClassVar[str]
    key: str
    _json: bytes = field(init=False, repr=False, compare=False)

    def __post_init__(self) -> None:
        encode_key(self.key)
        fields = {"op": self._op, "key": self.key, **self._fields()}
        object.__setattr__(self, "_json", json.dumps(fields, separators=(",", ":")).encode())

    def _fields(self) -> dict[str, str]:
        raise TypeError("Use one of Get, Put, Delete, Add and Check.")


@dataclass(frozen=True)
class Conditional(Operation):
    """An operation that may have one condition. Only a transaction takes `if_value`."""

    _: KW_ONLY
    if_version: str | Unset = UNSET
    if_exists: bool | None = None
    if_value: Value | Unset = UNSET

    @property
    def _has_condition(self) -> bool:
        return self.if_version is not UNSET or self.if_exists is not None or self.if_value is not UNSET

    def _fields(self) -> dict[str, str]:
        fields = encode_condition(self.if_version, self.if_exists, self.if_value)
        if self.if_value is not UNSET:
            fields["ifValue"] = b64encode(encode_value(self.if_value, "if_value")).decode()
        return fields


class Get(Conditional):
    """Reads a key into its result's `entry`. Only in a transaction can it have a condition."""

    _op = "get"


class Check(Conditional):
    """Lets a transaction apply only if the condition holds: `if_version`, `if_exists` or `if_value`."""

    _op = "check"

    def _fields(self) -> dict[str, str]:
        if not self._has_condition:
            raise ValueError("A Check needs a condition: if_version, if_exists or if_value.")
        return super()._fields()


class Delete(Conditional):
    """Deletes a key, like `Kv.delete`."""

    _op = "delete"


@dataclass(frozen=True)
class Put(Conditional):
    """Replaces a value and its expiry, like `Kv.put`."""

    _op = "put"
    value: Value
    _: KW_ONLY
    ttl: Duration | None = None

    def _fields(self) -> dict[str, str]:
        return {"value": b64encode(encode_value(self.value)).decode(), **_expiry(self.ttl), **super()._fields()}


@dataclass(frozen=True)
class Add(Operation):
    """Adds to a counter, like `Kv.add`. The sum is its result's `counter`."""

    _op = "add"
    by: int = 1
    _: KW_ONLY
    min: int | None = None
    max: int | None = None
    ttl: Duration | None = None

    def _fields(self) -> dict[str, str]:
        return {**encode_increment(self.by, self.min, self.max), **_expiry(self.ttl)}


@dataclass(frozen=True, slots=True)
class Result:
    """What an operation of a batch or transaction has found or written.

    Attributes:
        version: The version that was read or written. Of concurrent adds, only the last gets one.
        entry: The entry of a `Get`, if the key has a value.
        counter: The sum of an `Add`.
        error: Why an operation of a batch has failed.
    """

    key: str
    version: str | None = None
    entry: Entry | None = None
    counter: int | None = None
    error: KvError | None = None

    @property
    def ok(self) -> bool:
        """Whether the operation has succeeded. A `Get` of a missing key has."""
        return self.error is None


def _expiry(ttl: Duration | None) -> dict[str, str]:
    return {} if ttl is None else {"ttl": encode_ttl(ttl)}
