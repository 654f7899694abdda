# urllib3 1.26 has no type annotations.
# mypy: allow-subclassing-any, disable-error-code="import"

import contextlib
import functools
import http.client
import queue
import socket
import ssl
import threading
from collections.abc import Coroutine, Iterator
from concurrent.futures import Future
from time import monotonic
from typing import Any, TypeVar, cast
from urllib.parse import urlsplit

import urllib3

from .._settings import Settings, Tls
from .._transport.runtime import Answer, BrokenExchangeError, Message, Signal, Signals
from .wire import Connection, Ticket, current_ticket

T = TypeVar("T")

_FAILURES = (urllib3.exceptions.HTTPError, http.client.HTTPException, OSError)
# Room for a node's queue, and for the long polls of locks beside it.
_POOL_SIZE = 256
# On Windows, Ctrl+C does not end a wait.
_LONGEST_WAIT = 1.0


def run(work: Coroutine[Any, Any, T]) -> T:
    """Runs rules on a `ThreadRuntime`, which blocks instead of suspending them."""
    try:
        work.send(None)
    except StopIteration as end:
        return cast(T, end.value)
    raise RuntimeError("The blocking client has awaited something other than its runtime.")


class _Pool(urllib3.HTTPConnectionPool):
    """Also serves HTTPS, since a ticket brings its own socket. A pool knows nothing of the environment's proxies."""

    ConnectionCls: Any = Connection


class _Endpoint:
    def __init__(self, url: str, tls: Tls | None) -> None:
        parts = urlsplit(url)
        self.prefix = parts.path
        self.authority = parts.netloc
        self._tls = tls if parts.scheme == "https" else None
        self._address = (parts.hostname or "", parts.port or (443 if self._tls else 80))
        self.pool = self.new_pool(_POOL_SIZE)

    def new_pool(self, size: int = 1) -> _Pool:
        return _Pool(*self._address, maxsize=size, retries=False)

    def connect(self, ticket: Ticket) -> socket.socket:
        """In another thread, since nothing can interrupt the lookup of a name."""
        opened: Future[socket.socket] = Future()
        is_done = Signal()
        opened.add_done_callback(lambda _: is_done.set())
        try:
            _start(self._open(opened, ticket.time_left()), may_block=True)
            while not is_done.is_set:
                _wait(monotonic() + ticket.time_left(), (is_done, *ticket.stops))
        except BaseException:
            opened.add_done_callback(_close_unused)
            raise
        return opened.result()

    async def _open(self, opened: Future[socket.socket], timeout: float) -> None:
        try:
            sock = socket.create_connection(self._address, timeout)
            sock.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
            if self._tls:
                sock = self._tls.context().wrap_socket(sock, server_hostname=self._address[0])
            opened.set_result(sock)
        except Exception as error:
            opened.set_exception(error)


class _Stream:
    def __init__(self, response: Any, ticket: Ticket) -> None:
        self._response = response
        self._ticket = ticket
        # `read` would wait until it has the whole amount, and `read1` came with urllib3 2.2.
        read = getattr(response, "read1", None) or functools.partial(response.read, 1)
        self._chunks: Iterator[bytes] = response.read_chunked() if response.chunked else iter(read, b"")

    async def read(self, deadline: float) -> bytes:
        self._ticket.deadline = deadline
        try:
            return next(self._chunks, b"")
        except _FAILURES as error:
            raise _broken(error, self._ticket) from error

    def close(self) -> None:
        _forget(self._ticket)
        self._response.close()


class ThreadRuntime:
    def __init__(self, settings: Settings) -> None:
        self._endpoints = {url: _Endpoint(url, settings.tls) for url in settings.urls}
        self._is_closed = False

    async def exchange(self, message: Message, deadline: float, stops: Signals) -> Answer:
        endpoint = self._endpoints[message.url]
        is_pooled = not self._is_closed and not message.expects_events
        pool = endpoint.pool if is_pooled else endpoint.new_pool()
        ticket = Ticket(endpoint.connect, deadline, stops)
        token = current_ticket.set(ticket)
        response = stream = None
        try:
            for stop in stops:
                stop.listen(ticket.abort)
            message.headers["Host"] = endpoint.authority
            response = pool.urlopen(
                message.method,
                endpoint.prefix + message.target,
                message.body,
                message.headers,
                retries=False,
                redirect=False,
                assert_same_host=False,
                preload_content=False,
                enforce_content_length=True,
            )
            ticket.has_head = True
            if message.is_stream(response.status, response.headers):
                stream = _Stream(response, ticket)
            return Answer(message.url, response.status, response.headers, b"" if stream else response.read(), stream)
        except _FAILURES as error:
            broken = _broken(error, ticket)
            broken.was_succeeding = response is not None and response.status < 300
            raise broken from error
        finally:
            current_ticket.reset(token)
            if not stream:
                _forget(ticket)
            if not is_pooled:
                pool.close()

    async def wait(self, deadline: float, *signals: Signal) -> None:
        _wait(deadline, signals)

    def spawn(self, work: Coroutine[Any, Any, None], stop: Signal | None = None) -> None:
        _start(work, may_block=stop is None)

    async def close(self) -> None:
        self._is_closed = True
        for endpoint in self._endpoints.values():
            endpoint.pool.close()


def _start(work: Coroutine[Any, Any, None], may_block: bool) -> None:
    try:
        threading.Thread(target=run, args=(work,), name="akka-kv", daemon=True).start()
    except RuntimeError:
        # Python 3.12 starts no thread for an `atexit` function.
        if not may_block:
            work.close()
            raise
        run(work)


def _wait(deadline: float, signals: Signals) -> None:
    # Unlike an Event, this queue can be used from a signal handler.
    wakeups: queue.SimpleQueue[None] = queue.SimpleQueue()
    wake = functools.partial(wakeups.put, None)
    try:
        for signal in signals:
            signal.listen(wake)
        while (left := deadline - monotonic()) > 0:
            with contextlib.suppress(queue.Empty):
                return wakeups.get(timeout=min(left, _LONGEST_WAIT))
    finally:
        for signal in signals:
            signal.forget(wake)


def _close_unused(opened: Future[socket.socket]) -> None:
    if not opened.exception():
        opened.result().close()


def _forget(ticket: Ticket) -> None:
    for stop in ticket.stops:
        stop.forget(ticket.abort)


def _broken(error: BaseException, ticket: Ticket) -> BrokenExchangeError:
    # urllib3 wraps the socket's error, which says more.
    while isinstance(error, urllib3.exceptions.HTTPError) and isinstance(error.__context__, _FAILURES):
        error = error.__context__
    reason = "no answer in time" if isinstance(error, TimeoutError) else str(error) or repr(error)
    return BrokenExchangeError(reason, not ticket.is_unsent, isinstance(error, ssl.SSLCertVerificationError))
