import itertools

import pytest

from akka_kv import Add, Check, ConflictError, Delete, Deleted, Get, Put, RefusedError, Reset, Stored, Synced


def test_a_long_batch_is_listed_and_deleted(kv, key):
    keys = [f"{key}{index:03}" for index in range(300)]
    assert all(result.ok for result in kv.batch(Put(each, each) for each in keys))
    assert [entry.text() for entry in kv.list(key)] == keys
    assert list(kv.keys(key, after=keys[294], page_size=2)) == keys[295:]
    assert kv.delete_prefix(key) == 300
    assert list(kv.keys(key)) == []


def test_a_client_whose_clock_is_behind_learns_the_time_of_the_ring(connect, key, monkeypatch):
    monkeypatch.setattr("akka_kv._transport.ring.time", lambda: 1e9)
    assert connect().batch([Put(key, "v")])[0].ok
    assert connect().delete_prefix(key) == 1


def test_a_batch_keeps_the_order_of_one_key(kv, key):
    results = kv.batch([Put(key, "1"), Add(key, 2), Get(key), Delete(key), Get(key)])
    assert (results[1].counter, results[2].entry.text(), results[4].entry) == (3, "3", None)


def test_a_value_that_is_too_large_fails_alone(kv, key):
    large, small = kv.batch([Put(f"{key}large", bytes(2**20 + 1)), Put(key, "")])
    assert isinstance(large.error, RefusedError)
    assert kv.batch([Get(key)])[0].entry.version == small.version


def test_a_transaction_names_the_operation_that_has_failed(kv, key):
    kv.put(key, b"\xff")
    with pytest.raises(ConflictError) as raised:
        kv.transact([Delete(key), Add(f"{key}n", -1, min=0)])
    assert (raised.value.operation, raised.value.counter) == (1, 0)
    results = kv.transact([Check(key, if_value=b"\xff"), Add(f"{key}n", 0), Get(f"{key}missing")])
    assert [(result.counter, result.entry) for result in results] == [(None, None), (0, None), (None, None)]


def test_a_watch_delivers_the_state_and_then_its_changes(kv, key):
    kv.put(key, b"\xff", ttl=3600)
    with kv.watch(key) as watch:
        state = list(itertools.takewhile(lambda event: event != Synced(), watch))
        assert (state[0], state[-1]) == (Reset(), Stored(kv.get(key)))
        kv.delete(key)
        assert Deleted(key) in watch
