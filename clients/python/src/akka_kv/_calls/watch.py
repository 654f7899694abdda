import threading
from collections import deque
from time import monotonic
from urllib.parse import quote_from_bytes

from .._arguments import encode_key
from .._errors import KvError, UnavailableError
from .._transport.call import Options, send
from .._transport.request import MALFORMED, Request, error_of, parse_problem
from .._transport.retry import TRANSIENT, after_failures
from .._transport.ring import Ring, stop_error
from .._transport.runtime import Answer, BrokenExchangeError, Signal, Stream
from .events import Deleted, Disconnected, EventParser, Fields, Reset, Stored, Synced, WatchEvent, decode_event


class _Connection:
    """One stream. The ids of its events are good only in its ring, until `leaving` is set."""

    def __init__(self, answer: Answer, leaving: Signal) -> None:
        if not answer.events:
            raise ValueError("it is not an event stream")
        self.url = answer.url
        self.stream: Stream = answer.events
        self.leaving = leaving
        self._parser = EventParser()
        self._unread: deque[Fields] = deque()

    async def next(self, idle_timeout: float) -> Fields:
        while not self._unread:
            chunk = await self.stream.read(monotonic() + idle_timeout)
            if not chunk:
                raise BrokenExchangeError("the connection was closed")
            self._unread += self._parser.push(chunk)
        if self.leaving.is_set:
            raise BrokenExchangeError("the client has moved to another ring")
        fields = self._unread.popleft()
        if fields[b"event"] == b"end":
            problem = parse_problem(fields.get(b"data", b""))
            error = error_of(self.url, problem["status"] if problem else 503, problem)
            raise BrokenExchangeError(str(error)) if isinstance(error, TRANSIENT) else error
        return fields


class Follower:
    """One stream after another. The first connection fails as any call does, so that a wrong URL is noticed."""

    def __init__(self, ring: Ring, prefix: str) -> None:
        self._ring = ring
        self._target = f"/v0/watch?prefix={quote_from_bytes(encode_key(prefix, 'The prefix', 0))}"
        self._stop = Signal()
        self._stops = (ring.closed, self._stop)
        self._reading = threading.Lock()
        self._connection: _Connection | None = None
        self._position: tuple[str, Signal] | None = None
        self._previous: type[WatchEvent] | None = None
        self._has_connected = False
        self._failures = 0

    async def next(self) -> WatchEvent | None:
        """Returns None once the watch or its client is closed."""
        self._ring.check_process()
        if self._reading.locked():
            if self._stop.is_set:
                return None
            raise RuntimeError("The watch is already being read. Give each thread or task a watch of its own.")
        try:
            with self._reading:
                return await self._next_news()
        except KvError:
            if stop_error(self._stops):
                return None
            self._stop.set()
            raise
        finally:
            if stop_error(self._stops):
                self.close()

    def close(self) -> None:
        """For any thread. A reader wakes up, and then closes the connection itself."""
        if self._ring.is_inherited:
            return
        self._stop.set()
        if self._reading.acquire(blocking=False):
            try:
                self._disconnect()
            finally:
                self._reading.release()

    async def _next_news(self) -> WatchEvent | None:
        while not stop_error(self._stops):
            try:
                event = await self._next_event()
            except UnavailableError as error:
                if not self._has_connected:
                    raise
                self._failures += 1
                event = Disconnected(error)
            # Heartbeats and failed reconnections tell nothing new.
            is_news = isinstance(event, (Stored, Deleted)) or type(event) is not self._previous
            if event and is_news and not stop_error(self._stops):
                self._previous = type(event)
                return event
        return None

    async def _next_event(self) -> WatchEvent | None:
        connection = self._connection or await self._connect()
        try:
            fields = await connection.next(self._ring.settings.watch_idle_timeout)
            event = decode_event(fields)
        except (BrokenExchangeError, *MALFORMED) as cause:
            self._disconnect()
            error = UnavailableError(f"A watch on {connection.url} broke: {cause}.")
            for node in self._ring.nodes:
                if node.url == connection.url and not stop_error(self._stops):
                    now = monotonic()
                    node.failed(error, now, now)
            raise error from cause
        if isinstance(event, Reset):
            self._position = None
        elif last_id := fields.get(b"id"):
            self._position = (last_id.decode("latin-1"), connection.leaving)
        if isinstance(event, Synced):
            self._failures = 0
        return event

    async def _connect(self) -> _Connection:
        ring = self._ring
        if self._failures:
            await ring.pause(after_failures(self._failures), self._stop)
        request = Request("GET", self._target, "read", self._open, headers=self._headers, expects_events=True)
        connection = self._connection = await send(ring, request, Options(stops=self._stops, skips_queue=True))
        self._has_connected = True
        return connection

    def _open(self, answer: Answer) -> _Connection:
        return _Connection(answer, self._ring.identity.leaving)

    def _headers(self) -> dict[str, str]:
        """Each attempt asks anew, since the client may move to another ring between two of them."""
        # A proxy that compresses the events would hold them back.
        headers = {"Accept-Encoding": "identity"}
        if self._position and not self._position[1].is_set:
            headers["Last-Event-ID"] = self._position[0]
        return headers

    def _disconnect(self) -> None:
        if self._connection:
            self._connection.stream.close()
            self._connection = None
