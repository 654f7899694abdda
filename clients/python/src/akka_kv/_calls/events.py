"""The events of a watch, and their wire format."""

import json
from dataclasses import dataclass
from typing import TypeAlias

from .._entry import Entry, decode_entry
from .._errors import UnavailableError


@dataclass(frozen=True, slots=True)
class Reset:
    """Start an empty copy: a `Stored` for each key follows."""


@dataclass(frozen=True, slots=True)
class Stored:
    """A key has this value now."""

    entry: Entry


@dataclass(frozen=True, slots=True)
class Deleted:
    """A key was deleted or has expired. Your copy may not have it."""

    key: str


@dataclass(frozen=True, slots=True)
class Synced:
    """The copy is complete and current."""


@dataclass(frozen=True, slots=True)
class Disconnected:
    """The copy may be stale until the next `Synced`. The watch reconnects by itself."""

    error: UnavailableError


WatchEvent: TypeAlias = Reset | Stored | Deleted | Synced | Disconnected
Fields: TypeAlias = dict[bytes, bytes]


class EventParser:
    """Parses server-sent events as nodes write them, with one line of data. An unfinished event is never returned."""

    def __init__(self) -> None:
        self._line = bytearray()
        self._fields: Fields = {}

    def push(self, chunk: bytes) -> list[Fields]:
        events = []
        *pieces, unfinished = chunk.split(b"\n")
        for piece in pieces:
            line = (bytes(self._line) + piece).rstrip()
            self._line.clear()
            if line:
                name, _, value = line.partition(b":")
                self._fields[name] = value.lstrip()
            else:
                if b"event" in self._fields:
                    events.append(self._fields)
                self._fields = {}
        self._line += unfinished
        return events


def decode_event(fields: Fields) -> WatchEvent | None:
    """Returns None for an event of a later release."""
    match fields[b"event"]:
        case b"reset":
            return Reset()
        case b"synced":
            return Synced()
        case b"put":
            return Stored(decode_entry(json.loads(fields[b"data"])))
        case b"delete":
            return Deleted(json.loads(fields[b"data"])["key"])
    return None
