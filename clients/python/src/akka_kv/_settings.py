import ipaddress
import os
import re
import ssl
from collections.abc import Iterable
from dataclasses import dataclass, field
from functools import cache
from urllib.parse import urlsplit

from ._arguments import check_flag, wrong_type

_PRINTABLE = re.compile("[!-~]+")


class Tls:
    """The CAs that a client trusts: those in a file, or else those of the system."""

    def __init__(self, path: str | None) -> None:
        self._path = os.path.abspath(path) if path else None
        self._context = self._load()

    def context(self) -> ssl.SSLContext:
        """gevent's patch replaces the class, and a context from before the patch can no longer wrap a socket."""
        if type(self._context) is not ssl.SSLContext:
            self._context = self._load()
        return self._context

    def _load(self) -> ssl.SSLContext:
        try:
            context = ssl.create_default_context(cafile=self._path)
        except OSError as error:
            message = f"No certificate can be read from {self._path}: {error}. Name the ring's ca.pem."
            raise ValueError(message) from error
        # OpenSSL 3 would answer an aborted connection with an alert, and the error of that write would strike the
        # thread's next request. HTTP notices by itself that an answer is cut off.
        context.options |= getattr(ssl, "OP_IGNORE_UNEXPECTED_EOF", 0)
        return context


@dataclass(frozen=True)
class Settings:
    """A client's options, checked. Times are in seconds."""

    urls: list[str]
    api_key: str | None = field(repr=False)
    allow_plain_api_key: bool
    tls: Tls | None
    timeout: float
    attempt_timeout: float
    watch_idle_timeout: float
    # How long all nodes must have been failing before calls fail fast.
    fail_fast_after: float
    follow_new_ring: bool

    def withholds_key_from(self, url: str) -> bool:
        """Whether there is an API key that would cross a network unencrypted."""
        return bool(self.api_key) and not self.allow_plain_api_key and _is_exposed(url)


@cache
def _is_exposed(url: str) -> bool:
    parts = urlsplit(url)
    if parts.scheme == "https" or parts.hostname == "localhost":
        return False
    try:
        return not ipaddress.ip_address(parts.hostname or "").is_loopback
    except ValueError:
        return True


def resolve_plain_api_key(is_allowed: bool | None) -> bool:
    if is_allowed is None:
        return os.environ.get("KV_PLAIN_API_KEY") == "on"
    return check_flag("allow_plain_api_key", is_allowed)


def resolve_urls(urls: str | Iterable[str] | None) -> list[str]:
    """Sorted, so that all clients with the same URLs send a contended key to the same node."""
    if urls is None:
        urls = os.environ.get("KV_URL") or "http://localhost:8080"
    texts: list[str] = []
    for part in urls if isinstance(urls, Iterable) and not isinstance(urls, (str, bytes)) else [urls]:
        if not isinstance(part, str):
            raise wrong_type("A URL", "a str", part)
        texts += filter(None, map(str.strip, part.split(",")))
    if not texts:
        raise ValueError("No node is configured. Pass a URL, such as http://localhost:8080.")
    return sorted(set(map(_parse_url, texts)))


def resolve_api_key(api_key: str | None) -> str | None:
    if api_key is None:
        api_key = os.environ.get("KV_API_KEY", "")
    if not isinstance(api_key, str):
        raise wrong_type("api_key", "a str", api_key)
    if api_key and not _PRINTABLE.fullmatch(api_key):
        raise ValueError("The API key must be printable ASCII, without spaces or line breaks.")
    return api_key or None


def resolve_tls(ca_file: str | os.PathLike[str] | None, urls: list[str]) -> Tls | None:
    path = os.environ.get("KV_CA") if ca_file is None else os.fspath(ca_file)
    if not path and not any(url.startswith("https:") for url in urls):
        return None
    return Tls(path)


def _parse_url(text: str) -> str:
    if re.search("[@?#]", text):
        raise ValueError("The URL of a node must have no user name, password, query or fragment.")
    invalid = ValueError(f"{text!r} is not the URL of a node. Write it like http://localhost:8080.")
    try:
        url = urlsplit(text)
        port = url.port
        (url.hostname or "").encode("idna")
    except ValueError:
        raise invalid from None
    if url.scheme not in ("http", "https") or not url.hostname or port == 0 or not _PRINTABLE.fullmatch(text):
        raise invalid
    host = url.netloc.lower().removesuffix(":443" if url.scheme == "https" else ":80")
    return f"{url.scheme}://{host}{url.path.rstrip('/')}"
