"""A program for the package of b0f8ac7, which names each of its exports, methods and arguments.

Like the files of tests/Released it never changes: every later package must run it, and give the same results.
"""

import asyncio
import os
import re
from contextlib import aclosing
from datetime import datetime, timedelta
from itertools import islice

import pytest

import akka_kv.asyncio
from akka_kv import (
    DELETE,
    Add,
    Check,
    ConflictError,
    Delete,
    Deleted,
    Disconnected,
    Entry,
    Get,
    Kv,
    KvError,
    Lock,
    LockLostError,
    Operation,
    OutcomeUnknownError,
    Put,
    RefusedError,
    Reset,
    Result,
    Stored,
    Synced,
    UnavailableError,
    Watch,
    WatchEvent,
)

TTL = 600


def test_a_client_takes_every_option_and_can_be_closed(connect, key):
    kv = connect(
        urls=os.environ["KV_URL"].split(","),
        api_key=os.environ.get("KV_API_KEY"),
        ca_file=os.environ.get("KV_CA"),
        timeout=timedelta(minutes=2),
        attempt_timeout=60,
        watch_idle_timeout=60.0,
        fail_fast=False,
    )
    assert kv.get(key=key) is None
    kv.close()
    with pytest.raises(RefusedError):
        kv.get(key)


def test_an_entry_is_written_read_changed_and_deleted(kv, key):
    first = kv.put(key=key, value=b"1", ttl=timedelta(seconds=TTL), if_exists=False)
    entry = kv.get(key)
    assert (entry.key, entry.value, entry.version, entry.text(), entry.json()) == (key, b"1", first, "1", 1)
    assert isinstance(entry.expires_at, datetime)
    assert entry == Entry(key, b"1", first, entry.expires_at)

    second = kv.put(key, "2", if_version=first)
    with pytest.raises(ConflictError) as conflict:
        kv.put_json(key, 3, if_exists=False)
    assert conflict.value.version == second
    third = kv.put_json(key=key, value=[3], ttl=TTL, if_version=second)
    kv.expire(key=key, ttl=TTL, if_version=third)
    updated = kv.update(key=key, function=lambda current: current.text() + "!", ttl=None)
    assert updated == Entry(key=key, value=b"[3]!", version=updated.version, expires_at=None)
    kv.delete(key=key, if_version=kv.expire(key, None))
    with pytest.raises(ConflictError):
        kv.delete(key, if_exists=True)

    kv.put(key, "4")
    assert kv.update(key, lambda _: None).text() == "4"
    assert kv.update(key, lambda _: DELETE) is None


def test_a_counter_stays_within_its_bounds(kv, key):
    assert [kv.add(key), kv.add(key=key, by=2, min=0, max=3, ttl=TTL)] == [1, 3]
    with pytest.raises(ConflictError) as conflict:
        kv.add(key, 1, max=3)
    assert conflict.value.counter == 3


def test_many_keys_are_written_listed_and_deleted(kv, key):
    a, b, c, d, e = (key + letter for letter in "abcde")
    writes = [Put(key=a, value="one", ttl=TTL), Add(key=b, by=2, min=0, max=9, ttl=TTL), Delete(key=c), Get(key=d)]
    assert all(isinstance(write, Operation) for write in writes)
    batch = kv.batch(operations=writes)
    assert [(result.key, result.ok, result.error) for result in batch] == [(one, True, None) for one in (a, b, c, d)]

    results = kv.transact(
        operations=[
            Put(a, b"two", if_version=batch[0].version),
            Add(b, 2),
            Delete(c, if_exists=False),
            Check(key=e, if_exists=False),
        ]
    )
    [read] = kv.transact([Get(a, if_value="two")])
    assert (results[1].counter, read.entry.text()) == (4, "two")
    assert read == Result(key=a, version=results[0].version, entry=read.entry, counter=None, error=None)

    assert [entry.text() for entry in kv.list(prefix=key, after=a, page_size=1)] == ["4"]
    assert list(kv.keys(prefix=key, after=a, page_size=1)) == [b]
    assert kv.delete_prefix(prefix=key) == 2


def test_a_watch_tells_the_entries_and_then_their_changes(kv, key):
    kv.put(key, "one")
    with kv.watch(prefix=key) as events:
        first = list(islice(events, 3))
        assert first == [Reset(), Stored(entry=kv.get(key)), Synced()]
        kv.delete(key)
        assert next(events) == Deleted(key=key)
        events.close()
    assert all(isinstance(event, WatchEvent) for event in [*first, Disconnected(error=UnavailableError(""))])


def test_a_lock_excludes_others_and_fences_a_transaction(kv, key):
    lock = kv.lock(
        key=key, ttl=TTL, renew_interval=100, safety_margin=1, blocking_timeout=60, owner="me", on_lost=lambda: None
    )
    assert lock.acquire(blocking=True, timeout=60)
    assert not kv.lock(key).acquire(False)
    assert (lock.key, lock.is_held, lock.fencing_token > 0, lock.wait_lost(timeout=0)) == (key, True, True, False)
    kv.transact([lock.fence])
    lock.release()
    with pytest.raises(ConflictError) as conflict:
        kv.transact([lock.fence])
    assert conflict.value.operation == 0


def test_a_lock_is_shared_with_holders_and_contenders_of_the_release(kv, key):
    kv.put(key, "web-1:7 9f86d081884c7d659a2feaa000000000", ttl=TTL)
    assert not kv.lock(key).acquire(blocking=False)
    kv.delete(key)

    note = f"{key}~next-in-line"
    kv.put(note, "web-2:7 c55ad015a3bf4f1b waits since 1a2e1b859c000000", ttl=TTL)
    assert not kv.lock(key).acquire(timeout=0.2)
    kv.delete(note)

    with kv.lock(key, ttl=TTL, owner="me"):
        assert re.fullmatch("me [0-9a-f]{32}", kv.get(key).text())


def test_an_error_says_whether_the_write_may_have_been_applied():
    outcomes = {
        RefusedError: "not-applied",
        UnavailableError: "not-applied",
        ConflictError: "not-applied",
        OutcomeUnknownError: "unknown",
        LockLostError: "unknown",
    }
    for kind, outcome in outcomes.items():
        error = kind("message", status=503, code="code", retry_after=1, operation=2)
        assert isinstance(error, KvError)
        assert (str(error), error.outcome) == ("message", outcome)
        assert (error.status, error.code, error.retry_after, error.operation) == (503, "code", 1, 2)
    assert OutcomeUnknownError("").not_after is None


def test_the_blocking_client_has_its_own_types(key):
    with Kv(timeout=120, attempt_timeout=60) as kv, kv.lock(key, ttl=TTL) as lock, kv.watch(key) as events:
        assert (type(lock), type(events), next(events)) == (Lock, Watch, Reset())


def test_the_client_for_asyncio_is_awaited(key):
    async def exclaim(current):
        return current.text() + "!"

    async def program():
        async with akka_kv.asyncio.Kv(timeout=120, attempt_timeout=60) as kv:
            await kv.put(key, "one")
            await kv.update(key, exclaim)
            assert [entry.text() async for entry in kv.list(key)] == ["one!"]
            assert [name async for name in kv.keys(key)] == [key]
            async with kv.lock(f"{key}lock", ttl=TTL) as lock, aclosing(kv.watch(key)) as events:
                assert (type(lock), type(events)) == (akka_kv.asyncio.Lock, akka_kv.asyncio.Watch)
                assert await anext(events) == Reset()

    asyncio.run(program())
