import asyncio
import io
import math
import zlib
from collections.abc import Coroutine
from typing import Any

import aiohttp
from yarl import URL

from .._settings import Settings
from .._transport.runtime import Answer, BrokenExchangeError, Message, Signal, Signals, Work
from .session import ExchangeScope, Session, Worker, call_at, call_in, current_scope

# aiohttp warns of more bytes in one piece.
_LARGE_BODY = 1 << 20


class _Stream:
    def __init__(self, response: aiohttp.ClientResponse, scope: ExchangeScope) -> None:
        self._response = response
        self._scope = scope
        # A proxy may compress although it was asked not to. This size of window stands for gzip or zlib.
        is_compressed = response.headers.get("Content-Encoding", "").lower() in ("gzip", "deflate")
        self._decoder = zlib.decompressobj(32 + zlib.MAX_WBITS) if is_compressed else None

    async def read(self, deadline: float) -> bytes:
        if asyncio.get_running_loop() is not self._scope.loop:
            raise BrokenExchangeError("its connection belongs to another event loop")
        self._scope.deadline = deadline
        with self._scope:
            while chunk := await self._response.content.readany():
                if text := self._decode(chunk):
                    return text
            return b""

    def close(self) -> None:
        self._scope.finish()
        call_in(self._scope.loop, self._response.close)

    def _decode(self, chunk: bytes) -> bytes:
        try:
            return self._decoder.decompress(chunk) if self._decoder else chunk
        except zlib.error as error:
            raise BrokenExchangeError(f"its compressed stream is damaged: {error}") from error


class TaskRuntime:
    """Serves any number of event loops, each with its own connections."""

    def __init__(self, settings: Settings) -> None:
        self._tls = settings.tls
        self._sessions: dict[asyncio.AbstractEventLoop, Session] = {}
        # A loop keeps only weak references to its tasks.
        self._tasks: set[asyncio.Task[None]] = set()
        self._callbacks: set[asyncio.Task[object]] = set()
        self._is_closed = False

    async def exchange(self, message: Message, deadline: float, stops: Signals) -> Answer:
        loop = asyncio.get_running_loop()
        session = self._sessions.get(loop) or await self._open(loop)
        url = URL(message.url + message.target, encoded=True)
        body = io.BytesIO(message.body) if message.body and len(message.body) > _LARGE_BODY else message.body
        scope = ExchangeScope(loop, message.url, deadline, stops, message.extension)
        current_scope.set(scope)
        response = stream = None
        session.users += 1
        try:
            with scope:
                response = await session.http.request(
                    message.method, url, data=body, headers=message.headers, allow_redirects=False
                )
                is_stream = message.is_stream(response.status, response.headers)
                if response.status < 300 and not is_stream and not response.closed:
                    scope.follow(response.content)
                content = b"" if is_stream else await response.read()
            stream = _Stream(response, scope) if is_stream else None
            return Answer(message.url, response.status, response.headers, content, stream)
        except BrokenExchangeError as broken:
            if scope.has_timed_out:
                session.timed_out(scope)
            broken.was_succeeding = response is not None and response.status < 300
            raise
        finally:
            if not stream:
                scope.finish()
            session.users -= 1
            if self._is_closed and not session.users:
                await session.close()

    async def wait(self, deadline: float, *signals: Signal) -> None:
        loop = asyncio.get_running_loop()
        woken = asyncio.Event()
        timer = call_at(loop, deadline, woken.set) if deadline < math.inf else None

        def wake() -> None:
            call_in(loop, woken.set)

        try:
            for signal in signals:
                signal.listen(wake)
            await woken.wait()
        finally:
            if timer:
                timer.cancel()
            for signal in signals:
                signal.forget(wake)

    def spawn(self, work: Work, stop: Signal | None = None) -> None:
        task = Worker(work(), stop) if stop else asyncio.create_task(work(), name="akka-kv")
        self._tasks.add(task)
        task.add_done_callback(self._tasks.discard)

    def event_loop(self) -> object:
        return asyncio.get_running_loop()

    def is_cancellation(self, error: BaseException) -> bool:
        return isinstance(error, asyncio.CancelledError)

    def run_callback(self, callback: Coroutine[Any, Any, object]) -> None:
        task = asyncio.create_task(callback)
        self._callbacks.add(task)
        task.add_done_callback(self._callbacks.discard)

    async def close(self) -> None:
        """The connections of other loops close when they have been idle for a while, or with their loop."""
        self._is_closed = True
        loop = asyncio.get_running_loop()
        if tasks := [task for task in self._tasks.copy() if task.get_loop() is loop]:
            await asyncio.wait(tasks)
        if (session := self._sessions.get(loop)) and not session.users:
            await session.close()

    async def _open(self, loop: asyncio.AbstractEventLoop) -> Session:
        for other, stale in self._sessions.copy().items():
            # That loop was closed without a shutdown.
            if other.is_closed():
                self._sessions.pop(other, None)
                stale.http.detach()
        tls = self._tls.context() if self._tls else None
        session = self._sessions[loop] = Session(tls, lambda: self._sessions.pop(loop, None))
        await session.open()
        return session
