import itertools
import json
import math
import os
from collections.abc import Callable
from functools import partial
from hashlib import sha256
from typing import TypeVar

from .._clock import monotonic, time
from .._errors import ConflictError, KvError, OutcomeUnknownError, RefusedError, UnavailableError
from .._settings import Settings
from .batch_cut import BatchCut
from .compression import decompress
from .extension import Extension
from .identity import RingIdentity
from .key_queues import KeyQueues
from .node import Node
from .request import MALFORMED, Request, error_in, failure_of
from .retry import chance
from .ring_check import RingCheck
from .runtime import Answer, BrokenExchangeError, Message, Runtime, Signal, Signals
from .upload_window import SMALL_BODY, Delivery, UploadWindow

T = TypeVar("T")

# Only a ready node answers with the name of its ring.
_PROBE = Request("GET", "/health/ready", "read", lambda answer: answer.headers.get("Kv-Ring"))
# The probes that give the identity more answers to judge by than the retries of a call would.
_SAMPLE_SIZE = 16
_WITHHELD = (
    "The API key was withheld, since plain HTTP would expose it. Use an https URL, or set KV_PLAIN_API_KEY=on if the "
    "network encrypts the traffic."
)


def _clock_offset_in(answer: Answer) -> float:
    """This machine's clock stands in if a proxy has dropped the header."""
    told = answer.headers.get("Kv-Time")
    return (int(told) / 1000 if told else time()) - monotonic()


def _read_time(answer: Answer) -> float:
    if json.loads(answer.body)["results"]:
        raise ValueError("an empty batch has results")
    return _clock_offset_in(answer)


# An empty batch touches no key, and so needs no grant.
TIME_INQUIRY = Request(
    "POST", "/v0/batch", "read", _read_time, b'{"operations":[]}', {"Content-Type": "application/json"}.copy
)


class Ring:
    """The nodes of a client, in one process. Only calls start probes, so an idle client sends nothing."""

    def __init__(self, settings: Settings, make_runtime: Callable[[Settings], Runtime]) -> None:
        self.settings = settings
        self.runtime = make_runtime(settings)
        self.closed = Signal()
        new_window = partial(UploadWindow, len(settings.urls), settings.attempt_timeout)
        self.nodes = [Node(url, new_window) for url in settings.urls]
        self.batch_cut = BatchCut(settings.attempt_timeout)
        self.update_queues = KeyQueues("update of the key", self.runtime, settings.timeout)
        self.lock_queues = KeyQueues("wait for the lock", self.runtime, settings.timeout)
        self.identity = RingIdentity(settings.urls, settings.timeout, settings.follow_new_ring)
        self.check = RingCheck(self.nodes, self.identity, self.runtime, self._probe, settings)
        # The running attempts. A plain set stays whole under threads and signal handlers.
        self.on_link: set[Extension] = set()
        self._make_runtime = make_runtime
        self._pid = os.getpid()
        self._heirs: dict[int, Ring] = {}
        self._parent: Ring | None = None
        self._turns = itertools.count(chance.randrange(len(self.nodes)))
        self._sample_at = -math.inf
        # Ring time minus monotonic time. The answer's delay makes it too low, and so no deadline too late.
        self.clock_offset: float | None = None
        # Firewalls for web applications commonly refuse a request without Accept or User-Agent.
        self._headers = {"Accept": "*/*", "Accept-Encoding": "gzip", "User-Agent": "akka-kv-python"}

    @property
    def is_inherited(self) -> bool:
        """Asks for the process id, since servers written in C fork without running Python's hooks."""
        return self._pid != os.getpid()

    @property
    def fails_fast(self) -> bool:
        return all(node.outage >= self.settings.fail_fast_after for node in self.nodes)

    def heir(self) -> "Ring":
        """The ring for a forked process, which shares no socket and no mutex with this one."""
        heir = Ring(self.settings, self._make_runtime)
        heir.closed.is_set = self.closed.is_set
        # If the child collected the parent's connections, it would take them out of the parent's event loop.
        heir._parent = self
        return self._heirs.setdefault(os.getpid(), heir)

    def check_process(self) -> None:
        if self.is_inherited:
            raise RuntimeError("A watch or a listing cannot go on in a forked process. Begin a new one there.")

    def order(self, contended_key: str | None, preferred_url: str | None) -> list[Node]:
        """Takes the nodes in turn. But conditional writes through different nodes outbid each other, while one node
        queues them. So for a contended key, all clients with the same URLs try the nodes in one order.
        """
        if len(self.nodes) == 1:
            return self.nodes
        if preferred_url:
            turn = self.settings.urls.index(preferred_url)
        elif contended_key:
            turn = int.from_bytes(sha256(contended_key.encode()).digest()[:4], "big")
        else:
            turn = next(self._turns)
        first = turn % len(self.nodes)
        return self.nodes[first:] + self.nodes[:first]

    def delivered(self, node: Node, upload: Delivery, now: float) -> None:
        """The attempts that were sent after the upload, to any node, may have waited for it."""
        uploads = node.uploads_of(upload.size)
        uploads.delivered(upload, now)
        for extension in self.on_link.copy():
            if upload.sent_at <= extension.sent_at:
                extension.waited = max(extension.waited, now - extension.sent_at)
            # A small body is overtaken whenever a full link drops one of its packets.
            elif upload.size > SMALL_BODY:
                uploads.overtaken(extension.call, upload.size)

    def probe_avoided(self, now: float) -> None:
        for node in self.nodes:
            if node.is_avoided and not self.closed.is_set and node.begin_probe(now, self.settings.attempt_timeout):
                self.runtime.spawn(partial(self._probe_times, node, 1))

    async def send_once(
        self, node: Node, request: Request[T], deadline: float, stops: Signals, extension: Extension | None = None
    ) -> T | KvError:
        """An error has the outcome that it would have for a write."""
        # Unlike threads, gevent's greenlets go on in a forked process, where they would use the parent's sockets.
        if self.is_inherited:
            return RefusedError("The call began before a fork, and stays with the parent.", code="closed")
        headers = self._headers.copy()
        if self.settings.api_key and not self.settings.withholds_key_from(node.url):
            headers["Authorization"] = f"Bearer {self.settings.api_key}"
        if name := self.identity.name:
            headers["Kv-Ring"] = name
        if request.expires:
            assert self.clock_offset is not None
            headers["Kv-Not-After"] = str(int((deadline + self.clock_offset) * 1000))
        if request.headers:
            headers.update(request.headers())
        message = Message(
            node.url, request.method, request.target, headers, request.body, request.expects_events, extension
        )
        try:
            answer = await self.runtime.exchange(message, deadline, stops)
        except BrokenExchangeError as broken:
            if broken.was_succeeding:
                node.heard(monotonic())
            elif not stop_error(stops):
                self.identity.miss(node.url, monotonic())
            return failure_of(node.url, broken)
        try:
            return self._judge(node, request, answer)
        except MALFORMED as error:
            reason = f"the answer is not that of an Akka.Kv node ({error!r}). Check the URL and any proxy"
            return failure_of(node.url, BrokenExchangeError(reason))

    async def pause(self, duration: float, *stops: Signal) -> None:
        await self.runtime.wait(monotonic() + duration, self.closed, *stops)
        if error := stop_error((self.closed, *stops)):
            raise error

    async def close(self) -> None:
        self.closed.set()
        await self.runtime.close()

    def _judge(self, node: Node, request: Request[T], answer: Answer) -> T | KvError:
        answer.body = decompress(answer)
        error = error_in(answer, request.method)
        if error and error.status == 401 and self.settings.withholds_key_from(node.url):
            error.args = (f"{error} {_WITHHELD}",)
        name = answer.headers.get("Kv-Ring")
        if not name and error and not error.code:
            self.identity.miss(node.url, monotonic())
        is_probe = request.target == _PROBE.target
        if name and not self.identity.name and not is_probe and isinstance(error, ConflictError | None):
            self.identity.offer(name)
        objection = name and self.identity.hear(node.url, name, monotonic())
        if not objection:
            if request.expires and "Kv-Time" in answer.headers:
                self.clock_offset = _clock_offset_in(answer)
            return error or request.read(answer)

        if answer.events:
            answer.events.close()
        if self.identity.successor and monotonic() >= self._sample_at and not is_probe:
            self._sample_at = monotonic() + 0.1
            self.runtime.spawn(partial(self._probe_times, node, _SAMPLE_SIZE))
        # A request that was sent before the client had chosen its ring may have been applied in the other.
        kind = UnavailableError if error and error.outcome == "not-applied" else OutcomeUnknownError
        return kind(objection, status=answer.status, code="other-ring")

    async def _probe_times(self, node: Node, count: int) -> None:
        """Goes on only while the URLs lead to another ring."""
        for _ in range(count):
            await self._probe(node)
            if not self.identity.successor or self.closed.is_set:
                return

    async def _probe(self, node: Node) -> str | None:
        """Returns the ring of a node that is ready."""
        sent_at = monotonic()
        result = await self.send_once(node, _PROBE, sent_at + self.settings.attempt_timeout, (self.closed,))
        # A proxy may not route the probe. Only a real request can tell then.
        if isinstance(result, KvError) and ((result.status or 500) >= 500 or result.code == "other-ring"):
            node.failed(result, sent_at, monotonic())
        else:
            node.restore()
        return None if isinstance(result, KvError) else result


def stop_error(stops: Signals) -> RefusedError | None:
    """Only the client's own signal lets this error reach a user. Watches and locks catch it after theirs."""
    for stop in stops:
        if stop.is_set:
            return RefusedError("The client is closed.", code="closed")
    return None
