import _thread
import contextlib
import socket
import ssl
import sys
import threading
from collections.abc import Callable, Coroutine
from http.client import HTTPException, IncompleteRead
from typing import Any, TypeVar

from urllib3.exceptions import HTTPError

from .._clock import monotonic
from .._interpreter import is_from_signal_handler
from .._settings import Settings
from .._transport.job import Job
from .._transport.runtime import Answer, BrokenExchangeError, Message, Signal, Signals, Work
from . import libraries
from .endpoint import Endpoint
from .exchange import Exchange

T = TypeVar("T")

_FAILURES = (OSError, HTTPException, ValueError, HTTPError)
# On Windows, Ctrl+C does not end a wait.
_LONGEST_WAIT = 1.0


def run(work: Callable[[], Coroutine[Any, Any, T]]) -> T:
    """Runs rules on a `ThreadRuntime`, which blocks instead of suspending them.

    It makes the coroutine itself, so that an interruption leaves none of which Python would warn as never awaited.
    """
    try:
        work().send(None)
    except StopIteration as end:
        # A signal handler could raise inside `cast`, and so lose an event or a lock.
        result: T = end.value
        return result
    raise RuntimeError("The blocking client has awaited something other than its runtime.")


class _Stream:
    def __init__(self, exchange: Exchange) -> None:
        self._exchange = exchange

    async def read(self, deadline: float) -> bytes:
        assert self._exchange.response
        self._exchange.deadline = deadline
        try:
            return self._exchange.response.read1(1 << 16)
        except _FAILURES as error:
            raise _explain(error, self._exchange) from error

    def close(self) -> None:
        if sock := self._exchange.finish():
            sock.close()


class ThreadRuntime:
    def __init__(self, settings: Settings) -> None:
        self._endpoints = {url: Endpoint(url, settings.tls) for url in settings.urls}
        self._is_closed = False

    async def exchange(self, message: Message, deadline: float, stops: Signals) -> Answer:
        endpoint = self._endpoints[message.url]
        exchange = Exchange(deadline, stops, message.extension)
        limit = message.extension.limit if message.extension else deadline
        path, headers = endpoint.url.path + message.target, {"Host": endpoint.url.netloc, **message.headers}
        stream, is_reusable, began_at = None, False, monotonic()
        try:
            status, head, read_body = libraries.send(
                endpoint.url,
                exchange,
                lambda: endpoint.take() or _connect(endpoint, exchange, limit),
                message.method,
                path,
                message.body,
                headers,
            )
            if message.is_stream(status, head):
                stream = _Stream(exchange)
                return Answer(message.url, status, head, b"", stream)
            body = read_body()
            is_reusable = exchange.response is not None and not exchange.response.will_close
            return Answer(message.url, status, head, body)
        except _FAILURES as error:
            # A balancer's failover silences all connections, but a hung node behind it only its own.
            if monotonic() >= exchange.deadline:
                endpoint.close_idle(released_before=began_at)
            raise _explain(error, exchange) from error
        finally:
            if not stream and (sock := exchange.finish()):
                endpoint.release(sock, is_reusable)
            if self._is_closed:
                endpoint.close_idle()

    async def wait(self, deadline: float, *signals: Signal) -> None:
        _wait(deadline, signals)

    def spawn(self, work: Work, stop: Signal | None = None) -> None:
        _start(_run_in_daemon, work, may_block=stop is None)

    def event_loop(self) -> object:
        return None

    def is_cancellation(self, error: BaseException) -> bool:
        return False

    def run_callback(self, callback: Coroutine[Any, Any, object]) -> None:
        import asyncio

        asyncio.run(callback)

    async def close(self) -> None:
        self._is_closed = True
        for endpoint in self._endpoints.values():
            endpoint.close_idle()


def _connect(endpoint: Endpoint, exchange: Exchange, limit: float) -> socket.socket:
    """In another thread, since nothing can interrupt the lookup of a name."""
    timeout = max(exchange.time_left(), limit - monotonic())
    job: Job[socket.socket] = Job(lambda: endpoint.connect(timeout), lambda sock: sock.close())
    try:
        _start(run, job.run, may_block=True)
        while not (sock := job.take()):
            _wait(monotonic() + exchange.time_left(), (job.done, *exchange.stops))
        return sock
    finally:
        job.abandon()


def _start(runner: Callable[[Work], None], work: Work, may_block: bool) -> None:
    """Starts a bare thread, since `Thread.start` waits for an Event, and so must not be interrupted."""
    try:
        # Before Python 3.12, the thread would seem to start, and never run.
        if sys.is_finalizing():
            raise RuntimeError("The interpreter is ending, and starts no more threads.")
        _thread.start_new_thread(runner, (work,))
    except RuntimeError as error:
        if is_from_signal_handler(error):
            raise
        # Python 3.12 starts no thread for an `atexit` function either.
        if not may_block:
            raise
        run(work)


def _run_in_daemon(work: Work) -> None:
    """For work that logs or calls the user's code, both of which expect a `Thread`."""
    try:
        threading.Thread(target=run, args=(work,), name="akka-kv", daemon=True).start()
    except RuntimeError:
        run(work)


def _wait(deadline: float, signals: Signals) -> None:
    asleep = threading.Lock()
    asleep.acquire()

    def wake() -> None:
        # Another signal came first.
        with contextlib.suppress(RuntimeError):
            asleep.release()

    try:
        for signal in signals:
            signal.listen(wake)
        # A signal has called no listener if the thread that set it was interrupted.
        while (left := deadline - monotonic()) > 0 and not any(signal.is_set for signal in signals):
            asleep.acquire(timeout=min(left, _LONGEST_WAIT))
    finally:
        for signal in signals:
            signal.forget(wake)


def _explain(error: Exception, exchange: Exchange) -> BrokenExchangeError:
    # urllib3 wraps the socket's error, which says more.
    while isinstance(error, HTTPError) and isinstance(error.__context__, _FAILURES):
        error = error.__context__
    if is_from_signal_handler(error):
        raise error from None
    reason = "no answer in time" if isinstance(error, TimeoutError) else str(error) or repr(error)
    if isinstance(error, IncompleteRead):
        reason = "the answer was cut off or damaged"
    broken = BrokenExchangeError(reason, exchange.may_be_sent, isinstance(error, ssl.SSLCertVerificationError))
    broken.was_succeeding = exchange.is_succeeding
    return broken
