"""How a cache's keys and values are stored. Later releases must read what this one has written."""

import hashlib
import pickle
from typing import Any
from urllib.parse import quote

from django.core.exceptions import ImproperlyConfigured

_MAX_KEY_BYTES = 1024
_HASHED = "#"
_MAX_FOLDER_BYTES = _MAX_KEY_BYTES - len(_HASHED) - 2 * hashlib.sha256().digest_size
_COUNTERS = range(-(2**63), 2**63)

# Fixed, so that processes with an older Python can read what those with a newer one write.
_PICKLE_PROTOCOL = 5
_PICKLE_START = b"\x80"


def folder_of(key_prefix: object) -> str:
    """What all keys of a cache begin with. The prefix is escaped, so that no folder is within another."""
    folder = f"django/{quote(str(key_prefix), safe='')}/"
    if len(folder) > _MAX_FOLDER_BYTES:
        raise ImproperlyConfigured(
            f"KEY_PREFIX makes every key begin with {len(folder)} bytes, but at most {_MAX_FOLDER_BYTES} fit. "
            "Use a shorter prefix."
        )
    return folder


def ring_key(folder: str, key: str) -> str:
    """A key stays readable, unless it is too long, is not valid Unicode, or could be taken for a hashed key."""
    encoded = key.encode(errors="surrogatepass")
    has_surrogates = encoded != key.encode(errors="ignore")
    if has_surrogates or len(folder) + len(encoded) > _MAX_KEY_BYTES or key.startswith(_HASHED):
        return folder + _HASHED + hashlib.sha256(encoded).hexdigest()
    return folder + key


def encode(value: object) -> bytes:
    """An integer is stored as the ring's counters are. A bool or an enum is pickled, which keeps its type."""
    if type(value) is int and value in _COUNTERS:
        return b"%d" % value
    return pickle.dumps(value, _PICKLE_PROTOCOL)


def decode(stored: bytes) -> Any:
    return pickle.loads(stored) if stored.startswith(_PICKLE_START) else int(stored)
