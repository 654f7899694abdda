"""Decodes what a proxy has compressed. urllib3 and aiohttp would take a gzip stream that is cut off for a whole one."""

import contextlib
import gzip
import zlib

from .runtime import Answer


def decompress(answer: Answer) -> bytes:
    """Raises `ValueError` if the body is damaged, or has an unknown encoding."""
    encoding = answer.headers.get("Content-Encoding", "identity").lower() if answer.body else "identity"
    if encoding == "identity":
        return answer.body
    try:
        if encoding == "gzip":
            return gzip.decompress(answer.body)
        if encoding == "deflate":
            return _inflate(answer.body)
    except (gzip.BadGzipFile, EOFError, zlib.error) as error:
        raise ValueError(f"its compressed body is cut off or damaged: {error}") from error
    raise ValueError(f"it has the encoding {encoding}")


def _inflate(body: bytes) -> bytes:
    # Some servers leave out the header of zlib's format.
    with contextlib.suppress(zlib.error):
        return zlib.decompress(body)
    return zlib.decompress(body, -zlib.MAX_WBITS)
