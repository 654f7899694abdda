"""A server whose answers a test gives by hand."""

import contextlib
import json
import queue
import socket
import sys
import threading
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer

from support.styles import PATIENCE

VERSION = "1a1fc30134807e32"
RING_TIME = 5_000_000


class Exchange(BaseHTTPRequestHandler):
    protocol_version = "HTTP/1.1"

    def serve(self):
        self.body = self.rfile.read(int(self.headers.get("Content-Length", 0)))
        self.is_over = threading.Event()
        self.server.seen.append(self.command)
        if self.server.script:
            self.server.script(self)
        elif self.path.endswith("/health/ready"):
            self.answer()
        elif self.body == b'{"operations":[]}':
            self.answer(200, {"results": []}, {"Kv-Time": RING_TIME})
        else:
            self.server.waiting.put(self)
            self.is_over.wait(2 * PATIENCE)

    do_GET = do_PUT = do_POST = do_PATCH = do_DELETE = serve  # noqa: N815

    def log_message(self, *args):
        pass

    def answer(self, status=200, body=b"", headers=None):
        body = body if isinstance(body, bytes) else json.dumps(body).encode()
        headers = {"ETag": f'"{VERSION}"', "Content-Length": len(body), **(headers or {})}
        head = "".join(f"{name}: {value}\r\n" for name, value in headers.items())
        self.wfile.write(f"HTTP/1.1 {status} Status\r\n{head}\r\n".encode() + body)
        self.is_over.set()

    def refuse(self, status, code, **fields):
        self.answer(status, problem(status, code, **fields))

    def begin_stream(self):
        self.wfile.write(b"HTTP/1.1 200 OK\r\nContent-Type: text/event-stream\r\nTransfer-Encoding: chunked\r\n\r\n")

    def emit(self, event, data=None, last_id=None):
        text = f"event: {event}\n" + (f"id: {last_id}\n" if last_id else "") + f"data: {json.dumps(data or {})}\n\n"
        self.wfile.write(b"%x\r\n%b\r\n" % (len(text), text.encode()))

    def hang_up(self):
        self.close_connection = True
        self.is_over.set()

    def is_abandoned(self):
        self.connection.settimeout(PATIENCE)
        with contextlib.suppress(ConnectionResetError):
            return self.connection.recv(1) == b""
        return True


class Server(ThreadingHTTPServer):
    """Passes each request to `script`, or else keeps it for `next`, unless it is a probe or asks for the time."""

    request_queue_size = 256

    def __init__(self):
        super().__init__(("127.0.0.1", 0), Exchange)
        self.url = f"http://127.0.0.1:{self.server_port}"
        self.script = None
        self.seen = []
        self.waiting = queue.Queue()
        threading.Thread(target=self.serve_forever, args=(0.01,), daemon=True).start()

    def server_bind(self):
        """Does not look the machine's name up."""
        self.socket.bind(self.server_address)
        self.server_port = self.socket.getsockname()[1]

    def get_request(self):
        connection, address = super().get_request()
        connection.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
        return connection, address

    def keep_entries(self):
        """Serves single keys without regard to conditions, and returns the entries by their paths."""
        entries = {}

        def script(exchange):
            path = exchange.path.partition("&")[0]
            if exchange.command == "PUT":
                entries[path] = exchange.body
                exchange.answer(201)
            elif exchange.command == "DELETE":
                entries.pop(path, None)
                exchange.answer(202)
            elif path in entries:
                exchange.answer(200, entries[path])
            else:
                exchange.refuse(404, "not-found")

        self.script = script
        return entries

    def handle_error(self, request, address):
        """A client may go away at any time."""
        if not isinstance(sys.exc_info()[1], ConnectionError):
            super().handle_error(request, address)

    def next(self, method="GET"):
        exchange = self.waiting.get(timeout=PATIENCE)
        assert exchange.command == method
        return exchange

    def __exit__(self, *exception):
        self.shutdown()
        self.server_close()


def problem(status, code, **fields):
    return {"type": f"urn:akka-kv:problem:{code}", "status": status, **fields}
