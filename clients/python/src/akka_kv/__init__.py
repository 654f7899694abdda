"""The client of Akka.Kv, a replicated key-value store. `akka_kv.asyncio` has the same client for asyncio."""

from ._blocking import Kv, Lock, Watch
from ._calls.events import Deleted, Disconnected, Reset, Stored, Synced, WatchEvent
from ._calls.update import DELETE
from ._entry import Entry
from ._errors import ConflictError, KvError, LockLostError, OutcomeUnknownError, RefusedError, UnavailableError
from ._operations import Add, Check, Delete, Get, Operation, Put, Result

__all__ = [
    "DELETE",
    "Add",
    "Check",
    "ConflictError",
    "Delete",
    "Deleted",
    "Disconnected",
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
    "Watch",
    "WatchEvent",
]
