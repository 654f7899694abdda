"""What the interpreter may do to a call: raise from a signal handler at any point, and end while threads work.

A handler can raise inside any method that is written in Python, even `__enter__`. So the blocking client uses no
`Condition`, nor what is built on one, such as `Event`, `Queue` and `Future`: their mutex would stay taken.
"""

import signal
import sys
import traceback
from contextlib import AbstractContextManager, nullcontext


def holding(mutex: AbstractContextManager[object]) -> AbstractContextManager[object]:
    """The mutex, for a `with` statement. In an interpreter that is ending, no other thread runs or releases it."""
    return nullcontext() if sys.is_finalizing() else mutex


def is_from_signal_handler(error: BaseException) -> bool:
    """Tells the `TimeoutError` of a user's alarm from that of a socket."""
    handlers = {getattr(signal.getsignal(number), "__code__", None) for number in signal.valid_signals()}
    return any(frame.f_code in handlers for frame, _ in traceback.walk_tb(error.__traceback__))
