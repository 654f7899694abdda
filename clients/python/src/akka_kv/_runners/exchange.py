"""HTTP/1.1 on a blocking socket. http.client only parses the answers, so nothing can repeat or redirect a request."""

import _socket
import contextlib
import gzip
import io
import os
import socket
import zlib
from collections.abc import Callable, Mapping
from http.client import HTTPResponse
from typing import Any, cast

from .._clock import monotonic
from .._interpreter import Mutex, is_from_signal_handler
from .._transport.extension import Extension
from .._transport.runtime import Signals


class _Response(HTTPResponse):
    """Its finalizer is quiet, even if the constructor was interrupted, or the collector has closed the file first."""

    fp: Any = None

    def flush(self) -> None:
        """An answer is only read."""


class Exchange(io.RawIOBase):
    """One request and its answer, which http.client reads from this file. Each step gets the time that is left."""

    def __init__(self, deadline: float, stops: Signals, extension: Extension | None) -> None:
        self.deadline = deadline
        self.stops = stops
        self.may_be_sent = False
        self._response: HTTPResponse | None = None
        # Zero until the head of the answer has arrived.
        self._status = 0
        self._extension = extension
        self._sock: socket.socket | None = None
        self._mutex = Mutex()
        self._pid = os.getpid()

    @property
    def is_succeeding(self) -> bool:
        return 0 < self._status < 300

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

    def send(self, sock: socket.socket, request: bytes) -> HTTPResponse:
        """Returns once the head of the answer has arrived. The caller must then call `finish`, even after an error."""
        self._sock = sock
        for stop in self.stops:
            stop.listen(self._abort)
        rest = memoryview(request)
        # A server may refuse a request before it has read the body. The answer or the next error tells more.
        with contextlib.suppress(BrokenPipeError, ConnectionResetError):
            while rest:
                self.time_left()
                self.may_be_sent = True
                rest = rest[self._in_time(sock.send, rest) :]
        response = self._response = _Response(cast(socket.socket, self))
        response.begin()
        self._status = response.status
        return response

    def finish(self) -> socket.socket | None:
        """Gives the socket back, after which no stop can shut it down."""
        for stop in self.stops:
            stop.forget(self._abort)
        # A finalizer would do this too, but swallow the exception of a signal handler.
        if self._response:
            self._response.close()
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
            if not self._status:
                raise ConnectionResetError("the connection was closed")
        elif self._extension and self.is_succeeding:
            self._extension.progress_at = monotonic()
        return count

    def _in_time(self, transfer: Callable[[memoryview], int], buffer: memoryview) -> int:
        assert self._sock
        while True:
            self._sock.settimeout(self.time_left())
            try:
                return transfer(buffer)
            except TimeoutError as error:
                # A timeout that was set here has no errno. After that one, the deadline may have been extended.
                if error.errno or is_from_signal_handler(error):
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


def decompress(body: bytes, headers: Mapping[str, str]) -> bytes:
    encoding = headers.get("Content-Encoding", "").lower() if body else ""
    if encoding == "deflate":
        # Some servers leave out the header of zlib's format.
        with contextlib.suppress(zlib.error):
            return zlib.decompress(body)
        return zlib.decompress(body, -zlib.MAX_WBITS)
    return gzip.decompress(body) if encoding == "gzip" else body
