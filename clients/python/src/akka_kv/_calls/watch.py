import threading
from collections import deque
from urllib.parse import quote_from_bytes

from .._arguments import encode_key
from .._clock import monotonic
from .._errors import KvError, UnavailableError
from .._transport.call import Options, send
from .._transport.job import Job
from .._transport.request import MALFORMED, Request, error_of, parse_problem
from .._transport.retry import after_failures, is_transient
from .._transport.ring import Ring, stop_error
from .._transport.runtime import Answer, BrokenExchangeError, Signal, Stream
from .events import Deleted, Disconnected, EventParser, Fields, Reset, Stored, Synced, WatchEvent, decode_event


class _Connection:
    """One stream. The ids of its events are good only in its ring, until `leaving` is set."""

    def __init__(self, answer: Answer, leaving: Signal) -> None:
        if not answer.events:
            raise ValueError("it is not an event stream")
        self.url = answer.url
        self._stream: Stream = answer.events
        self.leaving = leaving
        # Set once an interruption may have lost a part of the stream.
        self.is_torn = False
        self._parser = EventParser()
        self._unread: deque[Fields] = deque()
        # Outlasts a cancelled wait, or a reader with a short timeout would never notice a silent node.
        self._silent_since: float | None = None

    async def next(self, idle_timeout: float) -> Fields:
        if self.is_torn:
            raise BrokenExchangeError("its reader was interrupted")
        while not self._unread:
            self._silent_since = self._silent_since or monotonic()
            chunk = await self._stream.read(self._silent_since + idle_timeout)
            self._silent_since = None
            if not chunk:
                raise BrokenExchangeError("the connection was closed")
            self._unread += self._parser.push(chunk)
        if self.leaving.is_set:
            raise BrokenExchangeError("the client has moved to another ring")
        fields = self._unread.popleft()
        if fields[b"event"] == b"end":
            problem = parse_problem(fields.get(b"data", b""))
            error = error_of(self.url, problem["status"] if problem else 503, problem)
            raise BrokenExchangeError(str(error)) if is_transient(error) else error
        return fields

    def close(self) -> None:
        self._stream.close()


class Follower:
    """One stream after another. The first connection fails as any call does, so that a wrong URL is noticed."""

    def __init__(self, ring: Ring, prefix: str) -> None:
        self._ring = ring
        self._target = f"/v0/watch?prefix={quote_from_bytes(encode_key(prefix, 'The prefix', 0))}"
        self._stop = Signal()
        self._stops = (ring.closed, self._stop)
        self._reading = threading.Lock()
        self._connection: _Connection | None = None
        # The job that opens the next connection, and the moment after which it counts as lost with its event loop.
        self._opening: tuple[Job[_Connection], float] | None = None
        self._position: tuple[str, Signal] | None = None
        self._previous: type[WatchEvent] | None = None
        self._has_connected = False
        self._failures = 0

    async def next(self) -> WatchEvent | None:
        """Returns None once the watch or its client is closed."""
        self._ring.check_process()
        if self._reading.locked():
            return self._refuse_reader()
        delivered = self._position, self._previous
        try:
            return await self._read()
        except BaseException as error:
            # A cancellation comes only while the reader waits, but a signal handler may raise anywhere.
            if not self._ring.runtime.is_cancellation(error):
                self._position, self._previous = delivered
                if self._connection:
                    self._connection.is_torn = True
            raise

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

    def _refuse_reader(self) -> WatchEvent | None:
        if self._stop.is_set:
            return None
        raise RuntimeError("The watch is already being read. Give each thread or task a watch of its own.")

    async def _read(self) -> WatchEvent | None:
        # Set first, since a signal handler may raise between the acquisition and its assignment.
        is_reader = True
        try:
            is_reader = self._reading.acquire(blocking=False)
            return await self._next_news() if is_reader else self._refuse_reader()
        except KvError:
            if stop_error(self._stops):
                return None
            self._stop.set()
            raise
        finally:
            if is_reader:
                self._reading.release()
            if stop_error(self._stops):
                self.close()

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
        if not connection:
            return None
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

    async def _connect(self) -> _Connection | None:
        """In the background, or a reader with a short timeout would never get through a pause or a slow link."""
        ring = self._ring
        if not self._opening:
            pause = after_failures(self._failures) if self._failures else 0
            job = Job(lambda: self._request(pause), _Connection.close)
            ring.runtime.spawn(job.run)
            self._opening = job, monotonic() + pause + ring.settings.timeout + ring.settings.attempt_timeout
        job, lost_at = self._opening
        await ring.runtime.wait(lost_at, job.done, *self._stops)
        self._opening = None
        try:
            self._connection = job.take()
        finally:
            job.abandon()
        return self._connection

    async def _request(self, pause: float) -> _Connection:
        if pause:
            await self._ring.pause(pause, self._stop)
        request = Request("GET", self._target, "read", self._open, headers=self._headers, expects_events=True)
        # With a timeout of its own, a request gets no extension, which would also delay the idle timeout.
        options = Options(attempt_timeout=self._ring.settings.attempt_timeout, stops=self._stops, skips_queue=True)
        return await send(self._ring, request, options)

    def _open(self, answer: Answer) -> _Connection:
        connection = _Connection(answer, self._ring.identity.leaving)
        self._has_connected = True
        return connection

    def _headers(self) -> dict[str, str]:
        """Each attempt asks anew, since the client may move to another ring between two of them."""
        # A proxy that compresses the events would hold them back.
        headers = {"Accept-Encoding": "identity"}
        if self._position and not self._position[1].is_set:
            headers["Last-Event-ID"] = self._position[0]
        return headers

    def _disconnect(self) -> None:
        if self._connection:
            self._connection.close()
            self._connection = None
        if self._opening:
            self._opening[0].abandon()
            self._opening = None
