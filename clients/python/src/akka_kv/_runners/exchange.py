import contextlib
import io
import os
import socket
from collections.abc import Callable
from http.client import HTTPResponse
from typing import Any

from .._clock import monotonic
from .._interpreter import Mutex, is_from_signal_handler
from .._transport.extension import Extension
from .._transport.runtime import Signals

# On Windows, a socket's timeout may end this much early.
_TIMER_ERROR = 0.02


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
        """The time until it must be called again, since the deadline may have moved by then."""
        # Under gevent, a greenlet that was connecting goes on in a forked process, with the parent's socket.
        if self._pid != os.getpid():
            raise ConnectionAbortedError("the call began before a fork")
        for stop in self.stops:
            if stop.is_set:
                raise ConnectionAbortedError("the call was stopped")
        now = monotonic()
        if self._extension:
            self.deadline = self._extension.prolong(self.deadline)
        if now >= self.deadline:
            raise TimeoutError("timed out")
        return self.deadline - now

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
                with socket.fromfd(self._sock.fileno(), self._sock.family, socket.SOCK_STREAM) as twin:
                    twin.shutdown(socket.SHUT_RDWR)
