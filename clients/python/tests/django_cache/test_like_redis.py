"""Gives the same random calls to this cache and to one on Redis, and compares the answers and the expiries."""

import os
import random
import shutil
import subprocess
import time

import django
import pytest
import redis
from asgiref.sync import async_to_sync
from django.utils.module_loading import import_string

from .waiting import eventually

SEED = int(os.environ.get("KV_CACHE_SEED", "1"))
CALLS = 400
KEYS = ["a", "b", "é", 7]
# They differ by far more than the test lasts.
DEFAULT_TIMEOUT = 30_000
TIMEOUTS = [None, 0, -1, 0.0001, 10_000, 20_000.5]
# No value is near 2**63, where the script with which django-redis increments would round.
VALUES = [0, 5, -3, 40, 2**70, True, 1.5, "7", "text", b"\x80", [1], None]

DJANGO_REDIS = "django_redis.cache.RedisCache"
BUILT_IN = "django.core.cache.backends.redis.RedisCache"
# Of these calls, only the effect counts: the two backends on Redis return different things.
WITHOUT_RESULT = {"set", "set_many", "delete_many", "clear"}


@pytest.fixture(scope="module")
def redis_url(tmp_path_factory):
    program = shutil.which("redis-server") or pytest.skip("redis-server is not installed")
    socket = tmp_path_factory.mktemp("redis") / "socket"
    command = [program, "--port", "0", "--unixsocket", socket, "--save", ""]
    with subprocess.Popen(command, stdout=subprocess.DEVNULL) as server:
        try:
            eventually(socket.exists)
            yield f"unix://{socket}"
        finally:
            server.kill()


def random_call(rng):
    key = rng.choice(KEYS)
    keys = rng.choices(KEYS, k=rng.randrange(4))
    value = rng.choice(VALUES)
    timeout = rng.choice([(), (), *((timeout,) for timeout in TIMEOUTS)])
    arguments = {
        "add": (key, value, *timeout),
        "get": (key, "default"),
        "set": (key, value, *timeout),
        "touch": (key, *timeout),
        "delete": (key,),
        "get_many": (keys,),
        "get_or_set": (key, rng.choice([value, lambda: value]), *timeout),
        "has_key": (key,),
        "incr": (key, rng.choice([1, -2, 0])),
        "decr": (key,),
        "set_many": ({key: rng.choice(VALUES) for key in keys}, *timeout),
        "delete_many": (keys,),
        "incr_version": (key,),
        "decr_version": (key,),
    }
    if rng.random() < 0.01:
        return "clear", (), {}
    name = rng.choice(list(arguments))
    return name, arguments[name], {"version": rng.choice([None, None, 2])}


def answer(method, arguments, options):
    try:
        result = method(*arguments, **options)
    except (ValueError, TypeError) as error:
        return type(error)
    # As text, since True equals 1.
    return repr(dict(result) if isinstance(result, dict) else result)


def differs_on_purpose(backend, theirs, name, arguments, options):
    """Where the two backends on Redis disagree, the manual says which of them this cache follows."""
    if name in ("incr_version", "decr_version"):
        return backend == DJANGO_REDIS
    if name in ("incr", "decr") and backend == BUILT_IN:
        value = theirs.get(arguments[0], 0, **options)
        return type(value) is not int or abs(value) > 2**62
    return False


def expiries_in_ring(cache):
    folder = f"django/{cache.key_prefix}/"
    return {
        entry.key.removeprefix(folder): entry.expires_at and round(entry.expires_at.timestamp() - time.time(), -4)
        for entry in cache.client.list(folder)
    }


def expiries_in_redis(server):
    seconds = {key.decode(): server.ttl(key) for key in server.scan_iter()}
    return {key: None if left < 0 else round(left, -4) for key, left in seconds.items()}


@pytest.mark.parametrize("backend", [DJANGO_REDIS, BUILT_IN] if django.VERSION >= (4,) else [DJANGO_REDIS])
def test_random_calls_get_the_same_answers(new_cache, prefix, redis_url, backend):
    ours = new_cache(TIMEOUT=DEFAULT_TIMEOUT)
    theirs = import_string(backend)(redis_url, {"KEY_PREFIX": prefix, "TIMEOUT": DEFAULT_TIMEOUT})
    theirs.clear()
    rng = random.Random(SEED)

    with redis.Redis.from_url(redis_url) as server:
        for step in range(CALLS):
            name, arguments, options = call = random_call(rng)
            if differs_on_purpose(backend, theirs, *call):
                continue
            method = async_to_sync(getattr(ours, f"a{name}")) if step % 2 else getattr(ours, name)

            found = answer(method, arguments, options)
            expected = answer(getattr(theirs, name), arguments, options)

            if name == "touch" and arguments[1:] == (None,):
                expected = repr(theirs.has_key(arguments[0], **options))
            if name in WITHOUT_RESULT:
                expected = "[]" if name == "set_many" else "None"
            assert found == expected, f"step {step}: {call}"
            if step % 5 == 0:
                assert expiries_in_ring(ours) == expiries_in_redis(server), f"after step {step}: {call}"
