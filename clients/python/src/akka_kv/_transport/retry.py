import random
from typing import Literal, TypeAlias

from .._errors import KvError, OutcomeUnknownError, UnavailableError, restate

# A versioned write has one version as its condition, and so cannot apply twice.
Effect: TypeAlias = Literal["read", "versioned-write", "write"]

# Leaves the application's seeded generator alone, and differs between forked workers.
chance = random.SystemRandom()


def is_transient(error: KvError) -> bool:
    """Whether another attempt, or another node, might end differently."""
    return isinstance(error, (UnavailableError, OutcomeUnknownError)) and not is_early_expiry(error)


def is_early_expiry(error: KvError | None) -> bool:
    """The key does not count as absent yet. The node serves other keys, and the wait may be far longer than a call."""
    return isinstance(error, UnavailableError) and error.code == "expired-early"


def after_failures(count: int) -> float:
    return _backoff(0.1, 2, count)


def after_refusals(count: int) -> float:
    """Added to Retry-After, which is the same for a whole crowd."""
    return _backoff(0.5, 2, count)


def after_conflicts(count: int) -> float:
    return _backoff(0.004, 0.25, count)


def _backoff(first: float, limit: float, count: int) -> float:
    return min(first * 2.0 ** min(count - 1, 16), limit) * chance.uniform(0.5, 1)


class RetryRule:
    """The rule for retries of docs/use/guarantees.md, applied to the attempts of one operation."""

    def __init__(self, effect: Effect) -> None:
        self.may_repeat = True
        self._effect = effect
        self._last: KvError | None = None
        # The first attempt that may have written.
        self._doubt: KvError | None = None

    def failed(self, error: KvError) -> None:
        if error.outcome == "unknown" and self._effect != "read":
            self._doubt = self._doubt or error
        self.may_repeat = is_transient(error) and not (self._doubt and self._effect == "write")
        # A node's answer explains more than a later attempt that got none.
        if error.status or not self.may_repeat or not (self._last and self._last.status):
            self._last = error

    def final_error(self, fails_fast: bool) -> KvError:
        note = " All nodes have been failing, so calls give up early." if fails_fast else ""
        # Even after a false condition, which may be the doing of the attempt in doubt.
        if self._doubt:
            return restate(OutcomeUnknownError, f"The write may or may not be applied.{note}", self._doubt)
        if not self._last:
            return UnavailableError(f"The time ran out before the request could be sent.{note}")
        if is_transient(self._last):
            return restate(UnavailableError, f"No node has served the request.{note}", self._last)
        return self._last
