import json
import re
from collections.abc import Callable
from dataclasses import dataclass
from typing import Any, Generic, TypeAlias, TypeVar

from .._errors import ConflictError, KvError, OutcomeUnknownError, RefusedError, UnavailableError
from .retry import Effect
from .runtime import Answer, BrokenExchangeError

T_co = TypeVar("T_co", covariant=True)
Problem: TypeAlias = dict[str, Any]

# What the readers of answers raise for a body of the wrong shape.
MALFORMED = (ValueError, LookupError, TypeError, AttributeError)
UNTRUSTED = "untrusted-certificate"

_TYPE_PREFIX = "urn:akka-kv:problem:"
_CONFLICTS = ("precondition-failed", "counter-out-of-bounds", "not-found")
# A compressing proxy may have made the ETag weak.
_ETAG = re.compile('"([0-9a-f]{16})"')


@dataclass(slots=True)
class Request(Generic[T_co]):
    """What to ask of a node.

    Attributes:
        read: Reads a successful answer. If that is malformed, the answer counts as lost.
        contended_key: The key of a write that depends on the key's state, and so competes with other such writes.
        expires: Tells the node to start nothing after the attempt's deadline. Only some routes take that.
    """

    method: str
    target: str
    effect: Effect
    read: Callable[[Answer], T_co]
    body: bytes | None = None
    headers: Callable[[], dict[str, str]] | None = None
    contended_key: str | None = None
    expects_events: bool = False
    expires: bool = False


class PartlyDeletedError(OutcomeUnknownError):
    """A page of a prefix was deleted in part."""

    deleted: int
    unconfirmed: list[str]


def version_in(answer: Answer) -> str | None:
    match = _ETAG.search(answer.headers.get("ETag", ""))
    return match[1] if match else None


def parse_problem(body: bytes) -> Problem | None:
    """Returns None for a body that is not a node's, such as a proxy's error page."""
    try:
        problem: Problem = json.loads(body)
        return problem if problem["type"].startswith(_TYPE_PREFIX) else None
    except MALFORMED:
        return None


def error_in(answer: Answer, method: str) -> KvError | None:
    if answer.status < 300 or answer.status == 304:
        return None
    problem = parse_problem(answer.body)
    if method == "GET" and problem and problem["type"] == f"{_TYPE_PREFIX}not-found":
        return None
    seconds = answer.headers.get("Retry-After", "")
    return error_of(
        answer.url, answer.status, problem, int(seconds) if seconds.isdecimal() else None, version_in(answer)
    )


def error_of(
    url: str, status: int, problem: Problem | None, retry_after: float | None = None, version: str | None = None
) -> KvError:
    """The error has the outcome that it would have for a write."""
    if not problem:
        message = f"{url} answered {status}, but not as an Akka.Kv node does. Check the URL and any proxy."
        return _kind_of_proxy_error(status)(message, status=status, retry_after=retry_after)

    code = problem["type"].removeprefix(_TYPE_PREFIX)
    message = f"{url} answered {status} {code}: {problem.get('detail', 'no details')}."
    if code == "unauthorized":
        message += " Set api_key or KV_API_KEY to a valid API key."
    kind = _kind_of_node_error(status, code, problem.get("outcome"))
    error = kind(message, status=status, code=code, retry_after=retry_after, operation=problem.get("operation"))
    if isinstance(error, PartlyDeletedError):
        error.deleted = problem.get("deleted", 0)
        error.unconfirmed = problem.get("unconfirmed", [])
    if isinstance(error, ConflictError):
        error.version = problem.get("version", version)
        error.counter = int(problem["counter"]) if "counter" in problem else None
    return error


def failure_of(url: str, broken: BrokenExchangeError) -> KvError:
    error: KvError
    if broken.may_be_sent:
        error = OutcomeUnknownError(f"The request to {url} failed: {broken}.")
    elif broken.is_untrusted:
        advice = "Set ca_file or KV_CA to the ring's ca.pem, and use a name that the node's certificate has."
        error = UnavailableError(f"{url} is not trusted: {broken}. {advice}", code=UNTRUSTED)
    else:
        error = UnavailableError(f"{url} cannot be reached: {broken}.")
    error.__cause__ = broken.__cause__
    return error


def _kind_of_node_error(status: int, code: str, outcome: str | None) -> type[KvError]:
    if code == "partly-deleted":
        return PartlyDeletedError
    if code in _CONFLICTS:
        return ConflictError
    if outcome == "unknown":
        return OutcomeUnknownError
    if status in (408, 421, 429, 503):
        return UnavailableError
    if _is_rejection(status):
        return RefusedError
    return UnavailableError if outcome == "not-applied" else OutcomeUnknownError


def _kind_of_proxy_error(status: int) -> type[KvError]:
    # Too large, which no retry changes.
    if status in (413, 414, 431):
        return RefusedError
    # A proxy may lead to its error page that way, after it has forwarded the request.
    if status in (302, 303, 499):
        return OutcomeUnknownError
    return UnavailableError if _is_rejection(status) else OutcomeUnknownError


def _is_rejection(status: int) -> bool:
    return status < 500 or status in (501, 505)
