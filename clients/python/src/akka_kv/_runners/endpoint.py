import contextlib
import os
import select
import socket
import weakref
from collections import deque
from urllib.parse import urlsplit

from .._clock import monotonic
from .._settings import Tls
from .._transport.runtime import IDLE_TIMEOUT, Message

# Room for a node's queue, and for the long polls of locks beside it.
_MAX_IDLE = 256

_sockets: set[weakref.ref[socket.socket]] = set()


class Endpoint:
    """The address of a node, and the idle connections to it. A deque needs no mutex."""

    def __init__(self, url: str, tls: Tls | None) -> None:
        self._idle: deque[tuple[socket.socket, float]] = deque()
        self._url = urlsplit(url)
        self._tls = tls if self._url.scheme == "https" else None

    def encode(self, message: Message) -> bytes:
        headers = {"Host": self._url.netloc, **message.headers}
        if message.body is not None or message.method in ("PUT", "POST", "PATCH"):
            headers["Content-Length"] = str(len(message.body or b""))
        lines = "".join([f"{name}: {value}\r\n" for name, value in headers.items()])
        head = f"{message.method} {self._url.path}{message.target} HTTP/1.1\r\n{lines}\r\n"
        return head.encode("latin-1") + (message.body or b"")

    async def connect(self, timeout: float) -> socket.socket:
        sock = socket.create_connection((self._url.hostname, self._url.port or (443 if self._tls else 80)), timeout)
        sock.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
        if self._tls:
            sock = self._tls.context().wrap_socket(sock, server_hostname=self._url.hostname)
        # The callback of a WeakSet is written in Python, and so would swallow the exception of a signal handler.
        _sockets.add(weakref.ref(sock, _sockets.discard))
        return sock

    def take(self) -> socket.socket | None:
        while idle := self._pop():
            sock, since = idle
            if monotonic() - since < IDLE_TIMEOUT and not _has_ended(sock):
                return sock
            sock.close()
        return None

    def keep(self, sock: socket.socket) -> None:
        if len(self._idle) < _MAX_IDLE:
            self._idle.append((sock, monotonic()))
        else:
            sock.close()

    def close_idle(self) -> None:
        while idle := self._pop():
            idle[0].close()

    __del__ = close_idle

    def _pop(self) -> tuple[socket.socket, float] | None:
        with contextlib.suppress(IndexError):
            return self._idle.pop()
        return None


def _has_ended(sock: socket.socket) -> bool:
    """An idle connection has nothing to read but its end."""
    # Windows and eventlet have no `poll`. Elsewhere, `select` takes no descriptor above 1023.
    if not hasattr(select, "poll"):
        return bool(select.select([sock], [], [], 0)[0])
    poller = select.poll()
    poller.register(sock, select.POLLIN)
    return bool(poller.poll(0))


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
