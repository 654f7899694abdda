"""What the interpreter may do to a call: raise from a signal handler at any point, and end while threads work.

A handler can raise as any function that is written in Python begins, even `__exit__`. So the blocking client uses no
`Condition`, nor what is built on one, such as `Event`, `Queue` and `Future`: their mutex would stay taken.
"""

import contextlib
import itertools
import signal
import sys
import threading
import traceback
from collections.abc import Callable
from types import FrameType
from typing import Any


class Mutex:
    """A reentrant lock for `with` statements, which neither a signal handler nor a stopped thread leaves taken."""

    def __init__(self) -> None:
        self._lock = threading.RLock()

    def __enter__(self) -> None:
        # Python 3.14 runs signal handlers between a built-in `__enter__` and the block.
        try:
            self._lock.acquire()
        except BaseException:
            # The thread was still waiting.
            with contextlib.suppress(RuntimeError):
                self._lock.release()
            raise

    @property
    def __exit__(self) -> Callable[[Any, Any, Any], None]:
        """The built-in method, before which no handler runs. A `with` statement looks it up before it enters."""
        # In an interpreter that is ending, no other thread runs, and so none would release the lock.
        if sys.is_finalizing():
            self._lock = threading.RLock()
        return self._lock.__exit__


def is_from_signal_handler(error: BaseException) -> bool:
    """Tells the `TimeoutError` of a user's alarm from that of a socket."""
    frames = [frame for frame, _ in traceback.walk_tb(error.__traceback__)]
    handlers = {getattr(signal.getsignal(number), "__code__", None) for number in signal.valid_signals()}
    return any(frame.f_code in handlers or _was_given(frame, caller) for caller, frame in itertools.pairwise(frames))


def _was_given(frame: FrameType, caller: FrameType) -> bool:
    """A handler gets the frame that it interrupts. That shows even a `partial`, or one that resets its signal."""
    arguments = (value if type(value) is tuple else (value,) for value in frame.f_locals.values())
    return any(argument is caller for argument in itertools.chain.from_iterable(arguments))
