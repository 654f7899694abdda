"""Program.cs for the Python client. Usage: PYTHONPATH=FOLDER python3 caller.py blocking|asyncio"""

import asyncio
import json
import os
import sys
from concurrent.futures import ThreadPoolExecutor

import akka_kv
import akka_kv.asyncio

IS_BLOCKING = sys.argv[1] == "blocking"
threads = ThreadPoolExecutor(4096)
clients = {}


def run(method, *args):
    """A blocking call gets a thread."""
    return asyncio.wrap_future(threads.submit(method, *args)) if IS_BLOCKING else method(*args)


async def call(request):
    name = request["client"]
    match request["op"]:
        case "open":
            clients[name] = (akka_kv if IS_BLOCKING else akka_kv.asyncio).Kv([request["url"]])
        case "put":
            await run(clients[name].put, request["key"], bytes(request["bytes"]))
        case "get":
            entry = await run(clients[name].get, request["key"])
            return entry and len(entry.value)
        case "close":
            await run(clients[name].close)
    return None


async def serve(request):
    try:
        answer = {"outcome": "ok", "value": await call(request)}
    except Exception as error:
        answer = {"outcome": "failed" if isinstance(error, akka_kv.KvError) else "crashed", "error": repr(error)}
    print(json.dumps({"id": request["id"], **answer}), flush=True)


async def main():
    requests = asyncio.StreamReader()
    await asyncio.get_running_loop().connect_read_pipe(lambda: asyncio.StreamReaderProtocol(requests), sys.stdin)
    tasks = set()
    async for line in requests:
        task = asyncio.create_task(serve(json.loads(line)))
        tasks.add(task)
        task.add_done_callback(tasks.discard)
    # The threads of calls that are still waiting would keep the process alive.
    os._exit(0)


asyncio.run(main())
