"""The connections below urllib3, which enforce what it does not: one sending, and one deadline for a whole answer."""

# urllib3 1.26 has no type annotations.
# mypy: allow-subclassing-any, disable-error-code="import"

import contextlib
import io
import os
import socket
import threading
from collections.abc import Callable
from contextvars import ContextVar
from time import monotonic
from typing import Any
from weakref import WeakSet

from urllib3.connection import HTTPConnection
from urllib3.exceptions import HTTPError

from .._transport.runtime import IDLE_TIMEOUT, Signals


class Ticket:
    """The right of one request to use one connection, once."""

    def __init__(self, connect: Callable[["Ticket"], socket.socket], deadline: float, stops: Signals) -> None:
        self.connect = connect
        self.deadline = deadline
        self.stops = stops
        self.wire: Wire | None = None
        # True only from the moment that urllib3 asks for a connection until it gets one.
        self.is_unsent = False
        self.has_head = False
        self._pid = os.getpid()

    def time_left(self) -> float:
        # Under gevent, a greenlet that was connecting goes on in a forked process, with the parent's socket.
        if self._pid != os.getpid():
            raise ConnectionAbortedError("the call began before a fork")
        for stop in self.stops:
            if stop.is_set:
                raise ConnectionAbortedError("the call was stopped")
        left = self.deadline - monotonic()
        if left <= 0:
            raise TimeoutError("timed out")
        return left

    def abort(self) -> None:
        if self.wire:
            self.wire.abort(self)


current_ticket: ContextVar[Ticket] = ContextVar("akka_kv.ticket")


class Wire:
    """What http.client and urllib3 use of a socket. Each read and write gets the time that its ticket has left."""

    def __init__(self, sock: socket.socket, ticket: Ticket) -> None:
        self.sock = sock
        self.ticket = ticket
        self.used_at = monotonic()
        self._is_aborted = False
        self._mutex = threading.RLock()
        _wires.add(self)

    def hand_to(self, ticket: Ticket) -> bool:
        with self._mutex:
            self.ticket = ticket
            return not self._is_aborted and monotonic() - self.used_at < IDLE_TIMEOUT

    def abort(self, ticket: Ticket) -> None:
        """Wakes the thread that uses the socket, unless the socket has gone on to another request."""
        # The error says that the connection has ended already.
        with self._mutex, contextlib.suppress(OSError):
            if self.ticket is ticket:
                self._is_aborted = True
                # The method of SSLSocket would turn off the encryption under a thread that is sending.
                socket.socket.shutdown(self.sock, socket.SHUT_RDWR)

    def sendall(self, data: bytes) -> None:
        rest = memoryview(data)
        while rest:
            self.sock.settimeout(self.ticket.time_left())
            rest = rest[self.sock.send(rest) :]

    def makefile(self, mode: str) -> io.BufferedReader:
        return io.BufferedReader(_Reader(self))

    def settimeout(self, timeout: object) -> None:
        """The ticket decides."""

    def fileno(self) -> int:
        return self.sock.fileno()

    def close(self) -> None:
        with self._mutex:
            self.sock.close()

    def __del__(self) -> None:
        self.sock.close()


_wires: WeakSet[Wire] = WeakSet()


def _cut_inherited_wires() -> None:
    """Under gevent, a greenlet that was reading goes on in a forked process, and would take the parent's bytes.

    Each descriptor is replaced, since a closed one would be reused, and a shutdown would end the parent's connection.
    """
    if descriptors := [descriptor for wire in _wires if (descriptor := wire.fileno()) >= 0]:
        dead_end, other_end = os.pipe()
        for descriptor in descriptors:
            os.dup2(dead_end, descriptor, inheritable=False)
        os.close(dead_end)
        os.close(other_end)
    # The child may put the descriptors to another use before it forks again.
    _wires.clear()


if hasattr(os, "register_at_fork"):
    os.register_at_fork(after_in_child=_cut_inherited_wires)


class _Reader(io.RawIOBase):
    def __init__(self, wire: Wire) -> None:
        self._wire = wire
        # Keeps the socket open for an answer with `Connection: close`.
        self._file = wire.sock.makefile("rb", buffering=0)

    def readable(self) -> bool:
        return True

    def readinto(self, buffer: Any) -> int:
        wire = self._wire
        wire.sock.settimeout(wire.ticket.time_left())
        count = self._file.readinto(buffer)
        wire.used_at = monotonic()
        if not count:
            # An abort must not pass for the end of a body, and http.client would take half a head for a whole one.
            wire.ticket.time_left()
            if not wire.ticket.has_head:
                raise ConnectionResetError("the connection was closed")
        return count or 0

    def close(self) -> None:
        self._file.close()
        super().close()


class Connection(HTTPConnection):
    """Connects only for a ticket that is unused, so no version of urllib3 can send a request twice."""

    sock: Any

    def connect(self) -> None:
        raise HTTPError("urllib3 has asked for a connection outside a request")

    def putrequest(self, *args: Any, **kwargs: Any) -> None:
        ticket = current_ticket.get()
        if ticket.wire:
            raise HTTPError("the connection broke, and urllib3 has tried to repeat the request")
        ticket.is_unsent = True
        if self.sock and not self.sock.hand_to(ticket):
            self.sock.close()
            self.sock = None
        try:
            self.sock = self.sock or Wire(ticket.connect(ticket), ticket)
            ticket.time_left()
        except OSError as error:
            # After some errors of a socket, urllib3 would go on to read an answer.
            raise HTTPError(error) from error
        ticket.is_unsent = False
        ticket.wire = self.sock
        super().putrequest(*args, **kwargs)
