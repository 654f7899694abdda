import json
from base64 import b64decode
from dataclasses import dataclass
from datetime import datetime, timedelta, timezone
from typing import Any

_EPOCH = datetime(1970, 1, 1, tzinfo=timezone.utc)
_END_OF_YEAR_9999_MS = 253_402_300_799_999


@dataclass(frozen=True, slots=True)
class Entry:
    """A key with its value.

    Attributes:
        version: Greater for each write of the key. Pass it as `if_version`.
        expires_at: By the ring's clock, or None if the value never expires.
    """

    key: str
    value: bytes
    version: str
    expires_at: datetime | None = None

    def text(self) -> str:
        """Decodes the value as UTF-8, or raises `UnicodeDecodeError`."""
        return self.value.decode()

    def json(self) -> Any:
        """Parses the value as JSON, or raises `ValueError`."""
        return json.loads(self.value)


def decode_entry(wire: dict[str, Any]) -> Entry:
    return Entry(wire["key"], b64decode(wire["value"]), wire["version"], decode_expiry(wire.get("expiresAt")))


def decode_expiry(unix_ms: int | str | None) -> datetime | None:
    return _EPOCH + timedelta(milliseconds=min(int(unix_ms), _END_OF_YEAR_9999_MS)) if unix_ms else None
