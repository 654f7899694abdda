import asyncio
from concurrent.futures import ThreadPoolExecutor
from datetime import datetime, timedelta, timezone

import pytest
from support.styles import PATIENT

import akka_kv.asyncio
from akka_kv import DELETE, ConflictError, Entry, RefusedError


@pytest.mark.parametrize("value", [b"", bytes(range(256)), b"x" * 2**20], ids=["empty", "binary", "largest"])
def test_any_key_keeps_any_bytes(kv, key, value):
    key += "a b+c&d=%2F/../é😀?#\n"
    version = kv.put(key, value)
    assert kv.get(key) == Entry(key, value, version)
    assert list(kv.list(key)) == [Entry(key, value, version)]
    kv.delete(key)
    assert kv.get(key) is None


def test_json_is_text(kv, key):
    kv.put_json(key, {"name": "Zoë"})
    entry = kv.get(key)
    assert (entry.text(), entry.json()) == ('{"name":"Zoë"}', {"name": "Zoë"})


def test_a_value_that_is_too_large_is_refused(kv, key):
    with pytest.raises(RefusedError) as raised:
        kv.put(key, bytes(2**20 + 1))
    assert raised.value.code == "value-too-large"


def test_an_expiry_is_set_kept_and_removed(kv, key):
    kv.put(key, "v", ttl=timedelta(hours=2))
    expires_at = kv.get(key).expires_at
    assert timedelta(hours=1) < expires_at - datetime.now(timezone.utc) < timedelta(hours=3)
    assert kv.update(key, lambda _: "w").expires_at == expires_at
    assert kv.update(key, lambda _: "w", ttl=None).expires_at is None
    kv.expire(key, 3600)
    assert kv.get(key).expires_at < expires_at
    version = kv.expire(key, None)
    assert kv.get(key) == Entry(key, b"w", version)
    with pytest.raises(ConflictError):
        kv.expire(f"{key}missing", 1)


def test_a_conflict_has_the_state_of_the_key(kv, key):
    version = kv.put(key, "3")
    with pytest.raises(ConflictError) as taken:
        kv.put(key, "4", if_exists=False)
    with pytest.raises(ConflictError) as short:
        kv.add(key, -4, min=0)
    assert (taken.value.version, short.value.counter) == (version, 3)


def test_a_counter_has_64_bits(kv, key):
    assert kv.add(key, 2**63 - 1, ttl=3600) == 2**63 - 1
    assert kv.get(key).expires_at
    with pytest.raises(RefusedError, match="counter-overflow"):
        kv.add(key)


def test_an_update_can_create_keep_and_delete(kv, key):
    created = kv.update(key, lambda entry: repr(entry))
    assert created.text() == "None"
    assert kv.update(key, lambda _: None) == created
    assert kv.update(key, lambda _: DELETE) is None
    assert kv.get(key) is None


def test_concurrent_updates_lose_nothing(kv, key):
    with ThreadPoolExecutor(4) as threads:
        list(threads.map(lambda _: kv.update(key, lambda entry: entry.value + b"x" if entry else b"x"), range(20)))
    assert kv.get(key).value == b"x" * 20


def test_an_update_awaits_a_coroutine_function(key):
    async def main():
        async def change(_):
            return str(await kv.add(f"{key}next"))

        async with akka_kv.asyncio.Kv(**PATIENT) as kv:
            return await kv.update(key, change)

    assert asyncio.run(main()).text() == "1"
