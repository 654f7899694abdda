import logging
from typing import ClassVar, Literal

log = logging.getLogger("akka_kv")


class KvError(Exception):
    """A call has failed. After a write, `outcome` says whether it is safe to repeat.

    Attributes:
        status: The HTTP status, if there was an answer.
        code: The type of the node's problem, such as "forbidden".
        retry_after: The pause that the node has asked for, in seconds.
        operation: In a transaction, the index of the operation at fault.
    """

    outcome: ClassVar[Literal["not-applied", "unknown"]]

    def __init__(
        self,
        message: str,
        *,
        status: int | None = None,
        code: str | None = None,
        retry_after: float | None = None,
        operation: int | None = None,
    ) -> None:
        super().__init__(message)
        self.status = status
        self.code = code
        self.retry_after = retry_after
        self.operation = operation


class RefusedError(KvError):
    """The request is invalid or not allowed, or the client is closed. No repeat would change that."""

    outcome = "not-applied"


class UnavailableError(KvError):
    """No node has served the request in time. It may be repeated."""

    outcome = "not-applied"


class OutcomeUnknownError(KvError):
    """The write may have been applied, or may yet be.

    Attributes:
        not_after: For an operation of a batch, the `time.monotonic()` after which no node starts the write.
    """

    outcome = "unknown"
    not_after: float | None = None


class ConflictError(KvError):
    """The key's state rules the write out: its condition is false, or a counter would pass its bound.

    Attributes:
        version: After a false condition, the key's version, if it has a value.
        counter: At a bound, the unchanged counter.
    """

    outcome = "not-applied"
    version: str | None = None
    counter: int | None = None


class LockLostError(KvError):
    """A lock was lost before its `with` block ended, so another holder may have worked at the same time."""

    outcome = "unknown"


def restate(kind: type[KvError], preface: str, error: KvError) -> KvError:
    """Makes the error of a whole call out of the error of one attempt."""
    restated = kind(f"{preface} {error}", status=error.status, code=error.code, retry_after=error.retry_after)
    restated.__cause__ = error
    return restated
