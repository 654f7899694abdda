"""The connections below aiohttp, which enforce what it does not: one sending, and an exact deadline."""

import asyncio
import contextlib
import math
import ssl
import sys
import threading
import time
import weakref
from collections.abc import AsyncGenerator, Callable, Coroutine
from contextvars import ContextVar
from types import BuiltinFunctionType, TracebackType
from typing import Any

import aiohttp
from aiohttp.connector import Connection
from aiohttp.http import HttpProcessingError

from .._clock import monotonic
from .._interpreter import is_from_signal_handler
from .._transport.extension import Extension
from .._transport.runtime import IDLE_TIMEOUT, BrokenExchangeError, Signal, Signals

_FAILURES = (aiohttp.ClientError, HttpProcessingError, OSError, asyncio.TimeoutError)
# A body that stalls is given up at most a tenth of its allowed silence too late.
_LOOKS = 10


class Worker(asyncio.Task[None]):
    """A task that must end in good order even when `asyncio.run` cancels all tasks. That then waits for it."""

    def __init__(self, work: Coroutine[Any, Any, None], stop: Signal) -> None:
        super().__init__(work, name="akka-kv")
        self._stop = stop

    def cancel(self, msg: Any = None) -> bool:
        self._stop.set()
        return False

    def interrupt(self) -> None:
        super().cancel()


def call_in(loop: asyncio.AbstractEventLoop, callback: Callable[[], object]) -> None:
    # A closed loop has nobody left to tell.
    with contextlib.suppress(RuntimeError):
        loop.call_soon_threadsafe(callback)


def call_at(
    loop: asyncio.AbstractEventLoop, moment: float, callback: Callable[[], object]
) -> asyncio.TimerHandle | threading.Timer:
    """The callback may still come just after the timer is cancelled."""
    if isinstance(time.monotonic, BuiltinFunctionType):
        return loop.call_later(moment - monotonic(), callback)
    # The loop's own timers stand still under freezegun.
    timer = threading.Timer(moment - monotonic(), call_in, (loop, callback))
    timer.daemon = True
    timer.start()
    return timer


class ExchangeScope:
    """The limits of one request: it uses one connection, once. As a context, it ends a wait at `deadline` or a stop."""

    def __init__(
        self, loop: asyncio.AbstractEventLoop, url: str, deadline: float, stops: Signals, extension: Extension | None
    ) -> None:
        self.loop = loop
        self.url = url
        self.began_at = monotonic()
        self.deadline = deadline
        self.connection: Connection | None = None
        # True only from the moment that aiohttp asks for a connection until it gets one.
        self.is_unsent = False
        self.has_timed_out = False
        self._stops = stops
        self._extension = extension
        self._body: aiohttp.StreamReader | None = None
        self._received = 0
        self._task: asyncio.Task[Any] | None = None
        self._reason: str | None = None
        self._has_cancelled = False
        self._earlier_cancellations = 0
        for stop in stops:
            stop.listen(self._on_stop)

    def __enter__(self) -> None:
        self._task = asyncio.current_task(self.loop)
        # A task that was cancelled may still make calls, as in a `finally` clause.
        if sys.version_info >= (3, 11) and self._task:
            self._earlier_cancellations = self._task.cancelling()
        self._timer = call_at(self.loop, self.deadline, self._on_timer)

    def __exit__(self, kind: object, error: BaseException | None, traceback: TracebackType | None) -> None:
        self._timer.cancel()
        task, self._task = self._task, None
        if error is None and not self._reason:
            return
        is_own_cancellation = self._has_cancelled
        if sys.version_info >= (3, 11) and task and self._has_cancelled:
            is_own_cancellation = task.uncancel() <= self._earlier_cancellations
        if isinstance(error, asyncio.CancelledError) and not is_own_cancellation:
            return
        if error and is_from_signal_handler(error):
            return
        # An abort must not pass for the end of a body.
        if isinstance(error, _FAILURES) or (self._reason and isinstance(error, asyncio.CancelledError | None)):
            is_untrusted = isinstance(error, aiohttp.ClientConnectorCertificateError)
            reason = self._reason or str(error) or repr(error)
            # aiohttp's text for these has a 400 that no node has sent.
            if not self._reason and isinstance(error, (aiohttp.ClientPayloadError, HttpProcessingError)):
                reason = "the answer was cut off or damaged"
            raise BrokenExchangeError(reason, not self.is_unsent, is_untrusted) from error

    def follow(self, body: aiohttp.StreamReader) -> None:
        """Looks at a successful answer's body from time to time, since aiohttp reports no progress."""
        self._body = body
        self._received = body.total_bytes
        self._timer.cancel()
        self._on_timer()

    def finish(self) -> None:
        for stop in self._stops:
            stop.forget(self._on_stop)

    def _on_timer(self) -> None:
        if not self._task:
            return
        now, next_look = monotonic(), math.inf
        if extension := self._extension:
            if self._body:
                next_look = now + extension.silence / _LOOKS
                if self._body.total_bytes > self._received:
                    self._received, extension.progress_at = self._body.total_bytes, now
            self.deadline = extension.prolong(self.deadline)
        if now < self.deadline:
            self._timer = call_at(self.loop, min(next_look, self.deadline), self._on_timer)
        else:
            self.has_timed_out = True
            self._abort("no answer in time")

    def _on_stop(self) -> None:
        call_in(self.loop, lambda: self._abort("the call was stopped"))

    def _abort(self, reason: str) -> None:
        if self._reason:
            return
        self._reason = reason
        if self.connection:
            # There is no transport once the connection has gone back to the pool.
            if transport := self.connection.transport:
                transport.abort()
        elif self._task:
            self._has_cancelled = True
            if isinstance(self._task, Worker):
                self._task.interrupt()
            else:
                self._task.cancel()


current_scope: ContextVar[ExchangeScope] = ContextVar("akka_kv.scope")


class _Connector(aiohttp.TCPConnector):
    """Connects only for a scope that is unused, so no version of aiohttp can send a request twice."""

    def __init__(self, **options: Any) -> None:
        super().__init__(**options)
        self._taken_at: weakref.WeakKeyDictionary[Any, float] = weakref.WeakKeyDictionary()
        self.silent_since: dict[str, float] = {}

    async def connect(self, *args: Any, **kwargs: Any) -> Connection:
        scope = current_scope.get()
        if scope.connection:
            raise aiohttp.ClientConnectionError("the connection broke")
        scope.is_unsent = True
        connection = await super().connect(*args, **kwargs)
        # aiohttp cannot be told to empty its pool.
        while self._taken_at.get(connection.protocol, math.inf) < self.silent_since.get(scope.url, -math.inf):
            connection.close()
            connection = await super().connect(*args, **kwargs)
        self._taken_at[connection.protocol] = monotonic()
        scope.connection, scope.is_unsent = connection, False
        return connection


class Session:
    """A client's connections in one event loop. `users` counts its exchanges and open streams."""

    def __init__(self, tls: ssl.SSLContext | None, on_close: Callable[[], object]) -> None:
        options: dict[str, Any] = {"ssl": tls} if tls else {}
        self._connector = _Connector(limit=0, keepalive_timeout=IDLE_TIMEOUT, **options)
        self.http = aiohttp.ClientSession(
            connector=self._connector,
            cookie_jar=aiohttp.DummyCookieJar(),
            timeout=aiohttp.ClientTimeout(total=None),
            trust_env=False,
            auto_decompress=False,
        )
        self.users = 0
        self._on_close = on_close
        self._lifetime = self._live()

    async def open(self) -> None:
        await anext(self._lifetime)

    def timed_out(self, scope: ExchangeScope) -> None:
        """Drops the URL's connections that have not worked since the request began, as after a balancer's failover."""
        silent_since = self._connector.silent_since
        silent_since[scope.url] = max(scope.began_at, silent_since.get(scope.url, -math.inf))

    async def close(self) -> None:
        await self._lifetime.aclose()

    async def _live(self) -> AsyncGenerator[None, None]:
        """A loop that shuts down closes its generators, and has no other way to tell."""
        try:
            yield
        finally:
            self._on_close()
            await self.http.close()
