"""What the rules need of the world. They are coroutines, but await nothing except a `Runtime`.

The blocking runtime never suspends them, so they need no event loop there. All moments are by `_clock.monotonic`.
"""

from collections.abc import Callable, Coroutine, Mapping
from dataclasses import dataclass
from typing import Any, Protocol, TypeAlias

from .extension import Extension

# A write on a connection that the server is just closing has no outcome. Common servers wait for 5 s or more.
IDLE_TIMEOUT = 4.0


class Signal:
    """A flag that any thread may set, once. It has no mutex that a fork or a signal handler could find held."""

    def __init__(self) -> None:
        self.is_set = False
        self._listeners: set[Callable[[], None]] = set()

    def set(self) -> None:
        self.is_set = True
        for listener in self._listeners.copy():
            listener()

    def listen(self, listener: Callable[[], None]) -> None:
        """The listener may be called twice, on any thread, and just after `forget`."""
        self._listeners.add(listener)
        if self.is_set:
            listener()

    def forget(self, listener: Callable[[], None]) -> None:
        self._listeners.discard(listener)


Signals: TypeAlias = tuple[Signal, ...]
Work: TypeAlias = Callable[[], Coroutine[Any, Any, None]]


class BrokenExchangeError(Exception):
    """A request has no complete answer.

    Attributes:
        may_be_sent: False only if no byte can have left.
        was_succeeding: The head of a successful answer has arrived.
    """

    def __init__(self, reason: str, may_be_sent: bool = True, is_untrusted: bool = False) -> None:
        super().__init__(reason.rstrip("."))
        self.may_be_sent = may_be_sent
        self.is_untrusted = is_untrusted
        self.was_succeeding = False


class Stream(Protocol):
    """The body of an answer that does not end. The signals of its exchange still cut it off."""

    async def read(self, deadline: float) -> bytes:
        """Returns no bytes at the end, or raises `BrokenExchangeError`."""

    def close(self) -> None:
        """For any thread, but not during a `read`."""


@dataclass(slots=True)
class Message:
    """A request as it is sent. `target` is the encoded path and query."""

    url: str
    method: str
    target: str
    headers: dict[str, str]
    body: bytes | None
    expects_events: bool
    extension: Extension | None

    def is_stream(self, status: int, headers: Mapping[str, str]) -> bool:
        return self.expects_events and status == 200 and headers.get("Content-Type", "").startswith("text/event-stream")


@dataclass(slots=True)
class Answer:
    """`headers` ignores case. A runtime does not decompress `body`. Whoever gets `events` must close it."""

    url: str
    status: int
    headers: Mapping[str, str]
    body: bytes
    events: Stream | None = None


class Runtime(Protocol):
    async def exchange(self, message: Message, deadline: float, stops: Signals) -> Answer:
        """Sends the message at most once. Raises `BrokenExchangeError`, at a stop or the extended deadline."""

    async def wait(self, deadline: float, *signals: Signal) -> None:
        """Returns at the deadline, or once one of the signals is set."""

    def spawn(self, work: Work, stop: Signal | None = None) -> None:
        """Runs work that keeps no process alive. Work with a `stop` is never cancelled: that is set instead."""

    def event_loop(self) -> object:
        """The event loop of the running call, or None for threads."""

    def is_cancellation(self, error: BaseException) -> bool:
        """Whether the error has ended a wait in good order, so that a `Stream` can be read further."""

    def run_callback(self, callback: Coroutine[Any, Any, object]) -> None:
        """Runs a user's coroutine, for work that `spawn` has started. `close` does not wait for it."""

    async def close(self) -> None:
        """Closes the idle connections. Later exchanges still work, but keep none."""
