import contextlib
from collections.abc import Awaitable, Callable
from typing import Generic, TypeVar

from .runtime import Signal

T = TypeVar("T")


class Job(Generic[T]):
    """Opens a connection in the background, and so goes on if the wait for it is interrupted."""

    def __init__(self, open_it: Callable[[], Awaitable[T]], close_it: Callable[[T], object]) -> None:
        self.done = Signal()
        self._open = open_it
        self._close = close_it
        # Only one thread can pop the result.
        self._result: list[T] = []
        self._error: Exception | None = None

    async def run(self) -> None:
        try:
            self._result.append(await self._open())
        except Exception as error:
            self._error = error
        finally:
            self.done.set()

    def take(self) -> T | None:
        """Raises the job's error. Returns None if the job is still running, or was cancelled."""
        if self._error:
            raise self._error
        return self._result.pop() if self._result else None

    def abandon(self) -> None:
        """Closes the connection, now or when it is open, unless it was taken."""
        self.done.listen(self._discard)

    def _discard(self) -> None:
        # It was taken, or never opened.
        with contextlib.suppress(IndexError):
            self._close(self._result.pop())
