"""Reads and writes two keys through both clients, and records each call for the checker of linearizability.

It repeats each line of its input once every worker has had further writes acknowledged, and ends with its input.
"""

import asyncio
import itertools
import json
import sys
import time
from pathlib import Path

import akka_kv.asyncio
from akka_kv import ConflictError, Kv, KvError

WORKERS = 4
WRITES_PER_STEP = 40

calls = []
writes = [0] * WORKERS
finished = asyncio.Event()


class InThreads:
    """Makes the methods of the blocking client awaitable."""

    def __init__(self, kv):
        self._kv = kv

    def __getattr__(self, name):
        return lambda *args, **options: asyncio.to_thread(getattr(self._kv, name), *args, **options)


def ticks():
    return time.monotonic_ns() // 100


async def record(call, running, describe):
    start = ticks()
    try:
        result = {"outcome": "Acknowledged", **describe(await running)}
    except ConflictError as error:
        result = {"outcome": "Refused", "status": 412, "version": error.version}
    except KvError as error:
        result = {"outcome": "Unknown" if error.outcome == "unknown" else "Refused"}
    calls.append({**call, **result, "start": start, "end": ticks()})
    return result


def describe_entry(entry):
    return {"value": entry.text(), "version": entry.version} if entry else {}


async def work(client, kv):
    for turn in itertools.takewhile(lambda _: not finished.is_set(), itertools.count()):
        key = f"register/{turn % 2}"
        call = {"client": client, "key": key}
        seen = (await record(call | {"kind": "Get"}, kv.get(key), describe_entry)).get("version")
        if turn % 7 == 6:
            result = await record(call | {"kind": "Delete"}, kv.delete(key), lambda _: {})
        else:
            value = f"{client}-{turn}"
            condition = {"if_version": seen} if seen and turn % 3 else {}
            call |= {"kind": "Put", "value": value, "ifVersion": condition.get("if_version")}
            result = await record(call, kv.put(key, value, **condition), lambda version: {"version": version})
        writes[client] += result["outcome"] == "Acknowledged"


async def follow_input():
    while line := await asyncio.to_thread(sys.stdin.readline):
        goals = [count + WRITES_PER_STEP for count in writes]
        while any(count < goal for count, goal in zip(writes, goals, strict=True)):  # noqa: ASYNC110
            await asyncio.sleep(0.02)
        print(line, end="")
    finished.set()


async def main():
    with Kv() as blocking:
        async with akka_kv.asyncio.Kv() as awaitable:
            styles = [InThreads(blocking), awaitable]
            await asyncio.gather(follow_input(), *(work(client, styles[client % 2]) for client in range(WORKERS)))


asyncio.run(main())
Path("history.json").write_text(json.dumps(calls))
