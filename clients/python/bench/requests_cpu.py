"""Compares the CPU time that a request costs with the client, and with a common HTTP library alone.

Usage: KV_URL=http://127.0.0.1:8080 PYTHONPATH=src python3 bench/requests_cpu.py
"""

import asyncio
import os
from statistics import median
from time import process_time

import aiohttp
import urllib3

import akka_kv.asyncio

URL = os.environ.get("KV_URL", "http://localhost:8080")
TASKS = 16
REQUESTS = 800
ROUNDS = 9
VALUE = b"x" * 100


async def measure(call, is_blocking):
    """Returns the microseconds of CPU time for each request. One thread makes the blocking calls."""

    async def caller(key):
        for _ in range(REQUESTS // TASKS):
            result = call(key)
            if not is_blocking:
                await result

    before = process_time()
    await asyncio.gather(*(caller(f"python-bench/{index}") for index in range(TASKS)))
    return (process_time() - before) / REQUESTS * 1e6


async def compare(name, plain, client, is_blocking):
    turns = [(await measure(plain, is_blocking), await measure(client, is_blocking)) for _ in range(1 + ROUNDS)]
    rounds = turns[1:]
    alone, with_client = map(median, zip(*rounds, strict=True))
    rate = median(first / second for first, second in rounds)
    print(f"{name}: alone {alone:.0f} µs, client {with_client:.0f} µs, relative rate {rate:.2f}")


async def compare_both(library, plain, kv, is_blocking):
    name = f"{library.__name__} {library.__version__}"
    await compare(f"{name} put", lambda key: plain("PUT", key, VALUE), lambda key: kv.put(key, VALUE), is_blocking)
    await compare(f"{name} get", lambda key: plain("GET", key, None), kv.get, is_blocking)


async def main():
    pool = urllib3.connection_from_url(URL, timeout=5)

    def with_urllib3(method, key, body):
        assert pool.urlopen(method, f"/v0/entity?id={key}", body).status < 300

    async def with_aiohttp(method, key, body):
        async with session.request(method, f"{URL}/v0/entity?id={key}", data=body) as response:
            response.raise_for_status()
            await response.read()

    with akka_kv.Kv(URL) as blocking:
        await compare_both(urllib3, with_urllib3, blocking, is_blocking=True)
    async with aiohttp.ClientSession() as session, akka_kv.asyncio.Kv(URL) as kv:
        await compare_both(aiohttp, with_aiohttp, kv, is_blocking=False)
        await kv.delete_prefix("python-bench/")


asyncio.run(main())
