"""A request through urllib3 and http.client, where tracing libraries see it, on the client's own socket."""

import _socket
import contextlib
import io
import os
import socket
from collections.abc import Callable, Mapping
from http.client import HTTPResponse
from typing import Any
from urllib.parse import SplitResult

import urllib3
from urllib3.connection import _HTTPConnection, port_by_scheme

from .._clock import monotonic
from .._interpreter import Mutex, is_from_signal_handler
from .._transport.extension import Extension
from .._transport.runtime import Signals

# On Windows, a socket's timeout may end this much early.
_TIMER_ERROR = 0.02
_POOL_DEFAULTS = vars(urllib3.HTTPConnectionPool("unused", retries=urllib3.Retry(False)))


class Exchange(io.RawIOBase):
    """One request and its answer, which http.client writes and reads here. Each step gets the time that is left."""

    def __init__(self, deadline: float, stops: Signals, extension: Extension | None) -> None:
        self.deadline = deadline
        self.stops = stops
        self.may_be_sent = False
        # None until the head of the answer has arrived.
        self.response: HTTPResponse | None = None
        self._extension = extension
        self._sock: socket.socket | None = None
        self._mutex = Mutex()
        self._pid = os.getpid()

    @property
    def is_succeeding(self) -> bool:
        return self.response is not None and self.response.status < 300

    def time_left(self) -> float:
        """The time until it must be called again."""
        # Under gevent, a greenlet that was connecting goes on in a forked process, with the parent's socket.
        if self._pid != os.getpid():
            raise ConnectionAbortedError("the call began before a fork")
        for stop in self.stops:
            if stop.is_set:
                raise ConnectionAbortedError("the call was stopped")
        now = monotonic()
        if extension := self._extension:
            self.deadline = extension.prolong(self.deadline, now)
        if now >= self.deadline:
            raise TimeoutError("timed out")
        return (extension.next_look(self.deadline, now) if extension else self.deadline) - now

    def begin(self, connect: Callable[[], socket.socket]) -> None:
        """The caller must then call `finish`, even after an error."""
        if self._sock:
            raise ConnectionAbortedError("the connection broke, and urllib3 has tried to repeat the request")
        self._sock = connect()
        for stop in self.stops:
            stop.listen(self._abort)

    def send(self, data: bytes) -> None:
        assert self._sock
        rest = memoryview(data)
        # A server may refuse a request before it has read the body. The answer or the next error tells more.
        with contextlib.suppress(BrokenPipeError, ConnectionResetError):
            while rest:
                self.time_left()
                self.may_be_sent = True
                rest = rest[self._in_time(self._sock.send, rest) :]

    def finish(self) -> socket.socket | None:
        """Gives the socket back, after which no stop can shut it down."""
        for stop in self.stops:
            stop.forget(self._abort)
        with self._mutex:
            sock, self._sock = self._sock, None
        return sock

    def makefile(self, mode: str) -> io.BufferedReader:
        return io.BufferedReader(self)

    def readable(self) -> bool:
        return True

    def readinto(self, buffer: Any) -> int:
        assert self._sock
        count = self._in_time(self._sock.recv_into, buffer)
        if not count:
            # An abort must not pass for the end of a body, and http.client would take half a head for a whole one.
            self.time_left()
            if not self.response:
                raise ConnectionResetError("the connection was closed")
        elif self._extension and self.is_succeeding:
            self._extension.progress_at = monotonic()
        return count

    def _in_time(self, transfer: Callable[[memoryview], int], buffer: memoryview) -> int:
        assert self._sock
        while True:
            left = self.time_left()
            due = monotonic() + left - _TIMER_ERROR
            self._sock.settimeout(left)
            try:
                return transfer(buffer)
            except TimeoutError as error:
                # After the socket's own timeout, the deadline may have been extended. Any other error may have come
                # after the transfer, whose repeat would send bytes twice, or lose some.
                if error.errno or monotonic() < due or is_from_signal_handler(error):
                    raise

    def _abort(self) -> None:
        """Wakes the thread that uses the socket.

        It goes by the descriptor, since the socket may be of gevent's or eventlet's class, and since the method of
        SSLSocket would turn off the encryption under a thread that is sending.
        """
        # The error says that the connection has ended already.
        with self._mutex, contextlib.suppress(OSError):
            if self._sock:
                with contextlib.closing(_socket.socket(fileno=_socket.dup(self._sock.fileno()))) as twin:
                    twin.shutdown(socket.SHUT_RDWR)


class _RawResponse(HTTPResponse):
    # A built-in that does nothing. The inherited finalizer runs Python code, and would swallow a signal's exception.
    __del__: Any = int


class _Response(urllib3.HTTPResponse):
    __del__: Any = int


class Pool(urllib3.HTTPConnectionPool):
    """Serves one exchange. It skips the inherited constructor, which makes a queue with a mutex, and a finalizer."""

    ResponseCls = _Response

    def __init__(self, url: SplitResult, exchange: Exchange, connect: Callable[[], socket.socket]) -> None:
        self.__dict__.update(_POOL_DEFAULTS, pool=None, scheme=url.scheme, host=url.hostname, port=url.port)
        self._exchange = exchange
        self._connect = connect

    def _get_conn(self, timeout: None) -> Any:
        exchange: Any = self._exchange
        exchange.begin(self._connect)
        # The class of http.client, by the only name under which vcrpy does not replace it.
        connection = _HTTPConnection(self.host, self.port or port_by_scheme[self.scheme])
        connection.proxy = None
        connection.send = exchange.send
        connection.response_class = lambda sock, method: _RawResponse(exchange, method=method)
        return connection

    def _make_request(self, connection: Any, method: str, url: str, body: bytes | None, headers: Any, **_: Any) -> Any:
        """In urllib3 2, the inherited method imports a module, which fails while the interpreter ends."""
        _send(connection, method, url, body, headers)
        raw = self._exchange.response = connection.getresponse()
        if urllib3.__version__.startswith("1."):
            return raw
        return _Response(raw, raw.headers.items(), raw.status, preload_content=False, original_response=raw)


def _send(connection: Any, method: str, url: str, body: bytes | None, headers: Mapping[str, str]) -> None:
    """Avoids `connection.request`, where AWS X-Ray's hook can raise an error in every thread that has no segment."""
    names = {name.lower() for name in headers}
    connection.putrequest(method, url, skip_host="host" in names, skip_accept_encoding="accept-encoding" in names)
    if "content-length" not in names and (body is not None or method in ("PATCH", "POST", "PUT")):
        connection.putheader("Content-Length", str(len(body or b"")))
    for name, value in headers.items():
        connection.putheader(name, value)
    connection.endheaders(body)
