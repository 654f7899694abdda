import contextlib
import math
import os
import socket
import weakref
from collections import deque
from urllib.parse import urlsplit

from urllib3.util import wait_for_read

from .._clock import monotonic
from .._settings import Tls
from .._transport.runtime import IDLE_TIMEOUT

# Room for a node's queue, and for the long polls of locks beside it.
_MAX_IDLE = 256

_sockets: set[weakref.ref[socket.socket]] = set()


class Endpoint:
    """The address of a node, and the idle connections to it. A deque needs no mutex."""

    def __init__(self, url: str, tls: Tls | None) -> None:
        self._idle: deque[tuple[socket.socket, float]] = deque()
        self.url = urlsplit(url)
        self._tls = tls if self.url.scheme == "https" else None

    async def connect(self, timeout: float) -> socket.socket:
        sock = socket.create_connection((self.url.hostname, self.url.port or (443 if self._tls else 80)), timeout)
        sock.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
        if self._tls:
            sock = self._tls.context().wrap_socket(sock, server_hostname=self.url.hostname)
        # The callback of a WeakSet is written in Python, and so would swallow the exception of a signal handler.
        _sockets.add(weakref.ref(sock, _sockets.discard))
        return sock

    def take(self) -> socket.socket | None:
        with contextlib.suppress(IndexError):
            while True:
                sock, since = self._idle.pop()
                # An idle connection has nothing to read but its end.
                if monotonic() - since < IDLE_TIMEOUT and not wait_for_read(sock, 0):
                    return sock
                sock.close()
        return None

    def release(self, sock: socket.socket, is_reusable: bool) -> None:
        if is_reusable and len(self._idle) < _MAX_IDLE:
            self._idle.append((sock, monotonic()))
        else:
            sock.close()

    def close_idle(self, released_before: float = math.inf) -> None:
        with contextlib.suppress(IndexError):
            while self._idle[0][1] < released_before:
                self._idle.popleft()[0].close()

    __del__ = close_idle


def _cut_inherited_sockets() -> None:
    """Under gevent, a greenlet that was reading goes on in a forked process, and would take the parent's bytes.

    Each descriptor is replaced, since a closed one would be reused, and a shutdown would end the parent's connection.
    """
    if descriptors := [sock.fileno() for each in _sockets.copy() if (sock := each()) and sock.fileno() >= 0]:
        dead_end, other_end = os.pipe()
        for descriptor in descriptors:
            os.dup2(dead_end, descriptor, inheritable=False)
        os.close(dead_end)
        os.close(other_end)
    # The child may put the descriptors to another use before it forks again.
    _sockets.clear()


if hasattr(os, "register_at_fork"):
    os.register_at_fork(after_in_child=_cut_inherited_sockets)
