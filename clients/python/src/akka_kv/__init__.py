"""The client of Akka.Kv, a replicated key-value store. `akka_kv.asyncio` has the same client for asyncio."""

from ._arguments import UNSET, Duration, Unset, Value
from ._blocking import Kv, Lock, Watch
from ._calls.events import Deleted, Disconnected, Reset, Stored, Synced, WatchEvent
from ._calls.update import DELETE, Change
from ._entry import Entry
from ._errors import ConflictError, KvError, LockLostError, OutcomeUnknownError, RefusedError, UnavailableError
from ._operations import Add, Check, Delete, Get, Operation, Put, Result

__all__ = [
    "DELETE",
    "UNSET",
    "Add",
    "Change",
    "Check",
    "ConflictError",
    "Delete",
    "Deleted",
    "Disconnected",
    "Duration",
    "Entry",
    "Get",
    "Kv",
    "KvError",
    "Lock",
    "LockLostError",
    "Operation",
    "OutcomeUnknownError",
    "Put",
    "RefusedError",
    "Reset",
    "Result",
    "Stored",
    "Synced",
    "UnavailableError",
    "Unset",
    "Value",
    "Watch",
    "WatchEvent",
]
