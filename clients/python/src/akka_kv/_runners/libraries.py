"""Takes a request through urllib3 and http.client, where tracing libraries see it, to the client's own socket."""

import logging
import socket
from collections.abc import Callable, Mapping
from functools import partial
from http.client import HTTP_PORT, HTTPS_PORT, HTTPResponse
from typing import Any
from urllib.parse import SplitResult

import urllib3

from .exchange import Exchange

# Not by its name in the module, under which vcrpy puts another class while a cassette is in use.
_HTTP_CONNECTION: Any = next(
    each for each in object.__subclasses__() if (each.__module__, each.__name__) == ("http.client", "HTTPConnection")
)
# urllib3.future installs itself as urllib3. Its pools work only with its own connections, so requests go around it.
_IS_FUTURE = hasattr(urllib3, "AsyncPoolManager")
_POOL_DEFAULTS = {} if _IS_FUTURE else vars(urllib3.HTTPConnectionPool("unused", retries=urllib3.Retry(False)))


def send(
    url: SplitResult,
    exchange: Exchange,
    connect: Callable[[], socket.socket],
    method: str,
    path: str,
    body: bytes | None,
    headers: Mapping[str, str],
) -> tuple[int, Any, Callable[[], bytes]]:
    """Returns the answer's status, its headers, and a function that reads its body."""
    source = _Source(url, exchange, connect)
    if _IS_FUTURE:
        connection = source.get()
        connection.request(method, path, body, headers)
        raw = connection.read_head()
        return raw.status, raw.headers, raw.read
    response = _Pool(url, source).urlopen(method, path, body, headers, redirect=False, preload_content=False)
    return response.status, response.headers, partial(response.read, decode_content=False)


class _RawResponse(HTTPResponse):
    # A built-in that does nothing. The inherited finalizer runs Python code, and would swallow a signal's exception.
    __del__: Any = int


class _Response(urllib3.HTTPResponse):
    __del__: Any = int


class _Connection:
    """What a pool of urllib3 needs of a connection. The socket belongs to the exchange."""

    proxy = None
    is_closed = False
    is_connected = True

    def __init__(self, url: SplitResult, exchange: Exchange) -> None:
        self._exchange = exchange
        self._http = _HTTP_CONNECTION(url.hostname, url.port or (HTTPS_PORT if url.scheme == "https" else HTTP_PORT))
        # Tracing that wraps the pool reads these, as New Relic's agent does.
        self.host, self.port = self._http.host, self._http.port
        self._http.send = exchange.send
        file: Any = exchange
        self._http.response_class = lambda sock, *args, **options: _RawResponse(file, *args, **options)

    def request(self, method: str, url: str, body: bytes | None, headers: Mapping[str, str], **_: Any) -> None:
        """Avoids http.client's `request`, where AWS X-Ray's hook can raise an error in a thread without a segment."""
        http, names = self._http, {name.lower() for name in headers}
        http.putrequest(method, url, skip_host="host" in names, skip_accept_encoding="accept-encoding" in names)
        if "content-length" not in names and (body is not None or method in ("PATCH", "POST", "PUT")):
            http.putheader("Content-Length", str(len(body or b"")))
        for name, value in headers.items():
            http.putheader(name, value)
        http.endheaders(body)

    def read_head(self) -> HTTPResponse:
        raw: HTTPResponse = self._http.getresponse()
        self._exchange.response = raw
        return raw

    def getresponse(self, **_: Any) -> Any:
        raw = self.read_head()
        if urllib3.__version__.startswith("1."):
            return raw
        return _Response(raw, raw.headers.items(), raw.status, preload_content=False, original_response=raw)

    def close(self) -> None:
        pass


class _Source:
    """Stands for a pool's queue of connections, whose mutex a signal handler could leave taken."""

    def __init__(self, url: SplitResult, exchange: Exchange, connect: Callable[[], socket.socket]) -> None:
        self._url = url
        self._exchange = exchange
        self._connect = connect

    def get(self, **_: Any) -> _Connection:
        self._exchange.begin(self._connect)
        return _Connection(self._url, self._exchange)

    def put(self, connection: object, **_: Any) -> None:
        pass


class _Scheme(str):
    """Marks the client's own pools in urllib3's log records, which begin with a pool's scheme."""


def _is_of_another_pool(record: logging.LogRecord) -> bool:
    return not any(isinstance(argument, _Scheme) for argument in record.args or ())


# urllib3 logs each request with its key. That would leak keys, and make a handler that writes to the store call itself.
logging.getLogger("urllib3.connectionpool").addFilter(_is_of_another_pool)


class _Pool(urllib3.HTTPConnectionPool):
    """Serves one exchange. It skips the inherited constructor, which registers a finalizer."""

    ConnectionCls = _Connection
    ResponseCls = _Response

    def __init__(self, url: SplitResult, source: _Source) -> None:
        self.__dict__.update(_POOL_DEFAULTS, pool=source, scheme=_Scheme(url.scheme), host=url.hostname, port=url.port)
