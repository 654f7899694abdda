"""Checks and encodes arguments before anything is sent. Messages name no value that may be a secret."""

import enum
import json
import math
import re
from datetime import timedelta
from typing import Final, TypeAlias

Value: TypeAlias = bytes | bytearray | memoryview | str
Duration: TypeAlias = float | timedelta

MAX_KEY_BYTES = 1024
_DAY = 86_400
_VERSION = re.compile("[0-9a-f]{16}")


class Unset(enum.Enum):
    """The default of an argument for which None would mean something else."""

    UNSET = enum.auto()

    def __repr__(self) -> str:
        return "<unset>"


UNSET: Final = Unset.UNSET


def wrong_type(name: str, expected: str, value: object) -> TypeError:
    return TypeError(f"{name} must be {expected}, not {type(value).__name__}.")


def encode_text(name: str, text: object) -> bytes:
    if not isinstance(text, str):
        raise wrong_type(name, "a str", text)
    try:
        return text.encode()
    except UnicodeEncodeError:
        raise ValueError(f"{name} has a lone surrogate, which UTF-8 cannot encode.") from None


def encode_key(key: object, name: str = "The key", least: int = 1) -> bytes:
    encoded = encode_text(name, key)
    if not least <= len(encoded) <= MAX_KEY_BYTES:
        raise ValueError(f"{name} has {len(encoded)} bytes in UTF-8, but must have {least} to {MAX_KEY_BYTES}.")
    return encoded


def encode_value(value: object, name: str = "The value") -> bytes:
    """Copies mutable bytes, so that the caller cannot change them between two attempts."""
    if isinstance(value, str):
        return encode_text(name, value)
    if isinstance(value, (bytes, bytearray, memoryview)):
        return bytes(value)
    raise wrong_type(name, "bytes or a str", value)


def encode_json(value: object) -> str:
    """Refuses NaN, which other languages could not parse."""
    return json.dumps(value, allow_nan=False, ensure_ascii=False, separators=(",", ":"))


def check_integer(name: str, number: object, least: int = -(2**63), most: int = 2**63 - 1) -> int:
    if isinstance(number, bool) or not isinstance(number, int):
        raise wrong_type(name, "an int", number)
    if not least <= number <= most:
        raise ValueError(f"{name} is {number}, but must be between {least} and {most}.")
    return int(number)


def check_flag(name: str, flag: object) -> bool:
    if not isinstance(flag, bool):
        raise wrong_type(name, "True or False", flag)
    return flag


def check_duration(name: str, duration: object, least: float = 0.001, most: float = _DAY) -> float:
    seconds = _seconds(name, duration)
    if not least <= seconds <= most:
        bounds = f"at least {least} s" if most == math.inf else f"between {least} s and {most} s"
        raise ValueError(f"{name} is {seconds} s, but must be {bounds}.")
    return seconds


def encode_ttl(ttl: object) -> str:
    """To a node, 0 means for ever. A computed time that has run out must not come to mean that."""
    seconds = _seconds("ttl", ttl)
    if not 0 < seconds < math.inf:
        raise ValueError(f"ttl is {seconds} s, but must be positive and finite. For no expiry, pass None.")
    return f"{max(math.ceil(round(seconds * 1000, 3)), 1)}ms"


def encode_condition(if_version: object, if_exists: object, if_value: object = UNSET) -> dict[str, str]:
    """Returns the field ifMatch or ifNoneMatch, if one is needed."""
    if if_version is None or if_value is None:
        # As in `if_version=entry and entry.version`, which must not make the write unconditional.
        raise TypeError("if_version and if_value cannot be None. To require a missing key, pass if_exists=False.")
    if (if_version is not UNSET) + (if_exists is not None) + (if_value is not UNSET) > 1:
        raise ValueError("Only one condition is allowed: if_version, if_exists or, in a transaction, if_value.")
    if if_exists is not None:
        return {"ifMatch" if check_flag("if_exists", if_exists) else "ifNoneMatch": "*"}
    if if_version is UNSET:
        return {}
    if not isinstance(if_version, str):
        raise wrong_type("if_version", "an entry's version, which is a str", if_version)
    if not _VERSION.fullmatch(if_version):
        raise ValueError("if_version must be an entry's version, which has 16 hexadecimal digits.")
    return {"ifMatch": if_version}


def encode_increment(by: object, least: object, most: object) -> dict[str, str]:
    bounds = {"min": least, "max": most}
    fields = {name: str(check_integer(name, bound)) for name, bound in bounds.items() if bound is not None}
    return {"by": str(check_integer("by", by)), **fields}


def _seconds(name: str, duration: object) -> float:
    if isinstance(duration, timedelta):
        return duration.total_seconds()
    if isinstance(duration, bool) or not isinstance(duration, (int, float)):
        raise wrong_type(name, "a number of seconds or a timedelta", duration)
    return duration
