"""The driver of the Python client: docs/use/client-contract.md describes its protocol.

Usage: PYTHONPATH=clients/python/src python3 clients/contract/driver.py blocking|asyncio
"""

import asyncio
import json
import os
import sys
import traceback
from concurrent.futures import ThreadPoolExecutor

import akka_kv

OPERATIONS = {"get": akka_kv.Get, "put": akka_kv.Put, "delete": akka_kv.Delete, "add": akka_kv.Add}
CONDITIONS = {"ifVersion": "if_version", "ifExists": "if_exists"}
OUTCOMES = {
    akka_kv.ConflictError: "conflict",
    akka_kv.RefusedError: "refused",
    akka_kv.UnavailableError: "unavailable",
    akka_kv.OutcomeUnknownError: "unknown",
}


class Blocking:
    """Gives each call a thread."""

    def __init__(self):
        self.client = akka_kv.Kv
        self.threads = ThreadPoolExecutor(1024)

    async def call(self, method, *args, **options):
        return await asyncio.wrap_future(self.threads.submit(method, *args, **options))

    async def call_cache(self, cache, method, *args):
        return await self.call(getattr(cache, method), *args)

    async def iterate(self, iterator):
        while (item := await self.call(next, iterator, None)) is not None:
            yield item


class Asynchronous:
    def __init__(self):
        from akka_kv.asyncio import Kv

        self.client = Kv

    async def call(self, method, *args, **options):
        return await method(*args, **options)

    async def call_cache(self, cache, method, *args):
        from asgiref.sync import ThreadSensitiveContext

        # As Django does for each request. Otherwise the calls of all clients would queue for one thread.
        async with ThreadSensitiveContext():
            return await getattr(cache, f"a{method}")(*args)

    def iterate(self, iterator):
        return iterator


class Session:
    """One client. Each `op` of the protocol is a method that begins with `op_`."""

    def __init__(self, style, name):
        self.style = style
        self.call = style.call
        self.name = name
        self.cache = None

    async def op_open(self, request):
        self.urls = request["urls"]
        self.times = {"timeout": request["timeoutMs"] / 1000, "attempt_timeout": request["attemptTimeoutMs"] / 1000}
        self.fails_fast = request.get("failFast", True)
        self.kv = self.style.client(
            self.urls,
            watch_idle_timeout=request["watchIdleTimeoutMs"] / 1000,
            **({"follow_new_ring": request["followNewRing"]} if "followNewRing" in request else {}),
            **self.times,
        )

    async def op_close(self, request):
        await self.call(self.kv.close)
        if self.cache:
            self.cache.disconnect()

    async def op_get(self, request):
        entry = await self.call(self.kv.get, request["key"])
        return entry and entry.text()

    async def op_put(self, request):
        await self.call(self.kv.put, **arguments_of(request))

    async def op_delete(self, request):
        await self.call(self.kv.delete, **arguments_of(request))

    async def op_add(self, request):
        return str(await self.call(self.kv.add, **arguments_of(request)))

    async def op_update(self, request):
        await self.call(self.kv.update, request["key"], lambda entry: entry.text() + request["value"])

    async def op_list(self, request):
        return [entry.text() async for entry in self.style.iterate(self.kv.list(request["prefix"]))]

    async def op_deleteprefix(self, request):
        await self.call(self.kv.delete_prefix, request["prefix"])

    async def op_transact(self, request):
        return [value_of(result) for result in await self.call(self.kv.transact, operations_of(request))]

    async def op_batch(self, request):
        results = await self.call(self.kv.batch, operations_of(request))
        return [{"outcome": "ok", "value": value_of(each)} if each.ok else failure_of(each.error) for each in results]

    async def op_lock(self, request):
        names = {"ttlMs": "ttl", "renewIntervalMs": "renew_interval", "safetyMarginMs": "safety_margin"}
        times = {name: request[field] / 1000 for field, name in names.items() if request.get(field) is not None}
        lock = self.kv.lock(request["key"], **times)
        if not await self.call(lock.acquire, request["wait"]):
            return None
        self.lock = lock
        self.holding = asyncio.create_task(self.hold(lock))
        return str(lock.fencing_token)

    async def op_unlock(self, request):
        await self.call(self.lock.release)

    async def op_watch(self, request):
        self.watch = self.kv.watch(request["prefix"])
        self.following = asyncio.create_task(self.follow())

    async def op_unwatch(self, request):
        self.watch.close()
        await self.following

    async def op_cacheget(self, request):
        return await self.call_cache("get", request["key"])

    async def op_cacheset(self, request):
        await self.call_cache("set", request["key"], request["value"])

    async def op_cachedelete(self, request):
        await self.call_cache("delete", request["key"])

    async def call_cache(self, method, *args):
        if not self.cache:
            from akka_kv.django import KvCache

            self.cache = KvCache(self.urls, {"OPTIONS": {**self.times, "fail_fast": self.fails_fast}})
        return await self.style.call_cache(self.cache, method, *args)

    async def hold(self, lock):
        await self.call(lock.wait_lost)
        self.report("lost")

    async def follow(self):
        try:
            async for event in self.style.iterate(self.watch):
                match event:
                    case akka_kv.Reset():
                        self.report("reset")
                    case akka_kv.Stored(entry):
                        self.report("put", key=entry.key, value=entry.text())
                    case akka_kv.Deleted(key):
                        self.report("delete", key=key, expired=event.expired)
                    case akka_kv.Synced():
                        self.report("synced", at=event.at and round(event.at.timestamp() * 1000))
        except Exception as error:
            self.report("failed", error=failure_of(error)["error"])

    def report(self, event, **fields):
        write({"client": self.name, "event": event, **fields})


def arguments_of(request):
    return {CONDITIONS.get(name, name): value for name, value in request.items() if name not in ("id", "op", "client")}


def operations_of(request):
    return [OPERATIONS[operation["op"]](**arguments_of(operation)) for operation in request["operations"]]


def value_of(result):
    if result.counter is not None:
        return str(result.counter)
    return result.entry and result.entry.text()


def failure_of(error):
    for kind, outcome in OUTCOMES.items():
        if isinstance(error, kind):
            return {"outcome": outcome, "error": str(error)}
    return {"outcome": "crashed", "error": "".join(traceback.format_exception(error))}


def write(message):
    print(json.dumps(message), flush=True)


async def serve(session, request):
    try:
        value = await getattr(session, f"op_{request['op'].lower()}")(request)
        write({"id": request["id"], "outcome": "ok", "value": value})
    except Exception as error:
        write({"id": request["id"], **failure_of(error)})


async def main(style):
    sessions = {}
    tasks = set()
    while line := await asyncio.to_thread(sys.stdin.buffer.readline):
        request = json.loads(line)
        if request["op"] == "open":
            sessions[request["client"]] = Session(style, request["client"])
        task = asyncio.create_task(serve(sessions[request["client"]], request))
        tasks.add(task)
        task.add_done_callback(tasks.discard)
    # The threads of calls that are still waiting would keep the process alive.
    os._exit(0)


if __name__ == "__main__":
    styles = {"blocking": Blocking, "asyncio": Asynchronous}
    if len(sys.argv) != 2 or sys.argv[1] not in styles:
        sys.exit(__doc__)
    asyncio.run(main(styles[sys.argv[1]]()))
