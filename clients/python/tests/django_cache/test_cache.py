import enum
import pickle
from concurrent.futures import ThreadPoolExecutor
from http import HTTPStatus

import pytest
from asgiref.sync import async_to_sync
from django.core.cache import CacheKeyWarning
from django.core.exceptions import ImproperlyConfigured

from akka_kv import RefusedError
from akka_kv.django import KvCache

from .waiting import eventually


def stored(cache, key):
    return cache.client.get(f"django/{cache.key_prefix}/{cache.make_key(key)}")


@pytest.mark.parametrize(
    "value",
    [None, True, 0, -7, 2**63 - 1, 2**63, pytest.param(10**5000, id="huge"), 1.5, "12", b"12", "", HTTPStatus.OK],
)
def test_a_value_comes_back_with_its_type(cache, value):
    cache.set("key", value)

    found = cache.get("key", enum.Enum)
    assert type(found) is type(value)
    assert found == value
    assert "key" in cache


def test_entries_are_stored_as_the_manual_says(cache, prefix):
    cache.set_many({"count": 41, "cart": ["tea"]})

    assert cache.client.add(f"django/{prefix}/{prefix}:1:count") == 42
    assert cache.get("count") == 42
    assert pickle.loads(stored(cache, "cart").value) == ["tea"]


def test_long_and_odd_keys_stay_apart(cache):
    keys = ["", "a b", "a+b", "a%20b", "a&id=b", "\0", "\n", "é", "e\u0301", "\ud800", "\ud801", "?", 7]
    keys += ["x" * length + end for length in (900, 947, 948, 949, 5000) for end in "ab"] + ["é" * 600]
    entries = {key: number for number, key in enumerate(keys)}

    with pytest.warns(CacheKeyWarning):
        cache.set_many(entries)
    with pytest.warns(CacheKeyWarning):
        assert {key: cache.get(key) for key in keys} == cache.get_many(keys) == entries


@pytest.mark.filterwarnings("ignore::django.core.cache.CacheKeyWarning")
def test_a_key_that_looks_like_a_hash_is_another_key(new_cache, prefix):
    cache = new_cache(KEY_FUNCTION=lambda key, prefix, version: key)
    cache.set("x" * 2000, "long")
    [ring_key] = cache.client.keys(f"django/{prefix}/")

    assert cache.get(ring_key.removeprefix(f"django/{prefix}/")) is None


def test_clear_removes_all_versions_and_leaves_similar_prefixes_alone(new_cache, prefix):
    own = new_cache()
    others = [new_cache(KEY_PREFIX=prefix + end) for end in ("x", "/", "/x", ":1", "%2F")]
    for cache in [own, *others]:
        cache.set("key", cache.key_prefix)
    own.set("key", "second", version=2)
    unprefixed = new_cache(KEY_FUNCTION=lambda key, prefix, version: key)
    unprefixed.set("key", "bare")

    own.clear()

    assert [own.get("key"), own.get("key", version=2), unprefixed.get("key")] == [None, None, None]
    assert [cache.get("key") for cache in others] == [cache.key_prefix for cache in others]


def test_a_fraction_of_a_second_expires(cache):
    cache.set("set", 1, 0.05)
    cache.add("added", 1, 0.05)
    cache.set_many({"many": 1}, 0.05)
    cache.set_many({"touched": 1, "kept": 1}, None)
    cache.touch("touched", 0.05)

    eventually(lambda: cache.get_many(["set", "added", "many", "touched", "kept"]) == {"kept": 1})
    assert cache.add("added", 2)


def test_touch_without_a_timeout_is_true_for_any_key_that_exists(cache):
    cache.set("key", 1)

    assert [cache.touch("key", None), cache.touch("key", None), cache.touch("missing", None)] == [True, True, False]
    assert stored(cache, "key").expires_at is None


@pytest.mark.parametrize("value", [1, 2**63 - 1, 2**70, 0.5])
def test_incr_keeps_the_expiry(cache, value):
    cache.set("key", value, 1000)
    before = stored(cache, "key").expires_at

    assert cache.incr("key") == value + 1
    assert stored(cache, "key").expires_at == before


def test_incr_of_a_missing_key_creates_nothing(cache):
    with pytest.raises(ValueError, match="Key 'key' not found"):
        cache.incr("key")
    assert "key" not in cache


def test_add_and_incr_are_atomic_across_clients(new_cache, urls):
    caches = [new_cache(urls[number % len(urls)]) for number in range(6)]

    with ThreadPoolExecutor(len(caches)) as threads:
        added = list(threads.map(lambda cache: cache.add("key", 0), caches))
        sums = list(threads.map(lambda cache: cache.incr("key"), caches * 5))

    assert added.count(True) == 1
    assert sorted(sums) == list(range(1, 31))


def test_many_keys_take_few_requests(new_cache, proxy):
    cache = new_cache(proxy.url)
    entries = {f"key{number}": number for number in range(300)}

    assert cache.set_many(entries) == []
    assert cache.get_many(iter([*entries, "key0", "missing"])) == entries
    cache.delete_many(iter([*entries, "key0"]))
    assert cache.get_many(entries) == {}
    assert proxy.requests < 30


def test_large_values_exceed_no_limit_of_a_batch(cache):
    entries = {f"key{number}": bytes([number]) * 1_000_000 for number in range(6)}

    cache.set_many(entries)

    assert cache.get_many(entries) == entries
    cache.clear()


@pytest.mark.parametrize("size", [pytest.param(2**20, id="for a value"), pytest.param(2**25, id="for a request")])
def test_a_set_that_is_too_large_removes_the_old_value_and_logs_a_warning_without_the_key(cache, size, caplog):
    cache.set("cookie", "old")

    cache.set("cookie", bytes(size))

    assert "cookie" not in cache
    [warning] = [record.getMessage() for record in caplog.records if record.levelname == "WARNING"]
    assert "too large to be cached" in warning
    assert "cookie" not in warning


@pytest.mark.parametrize("is_async", [False, True])
def test_set_many_removes_only_the_values_whose_successors_are_too_large(cache, is_async):
    cache.set_many({"before": "old", "large": "old", "after": "old"})
    set_many = async_to_sync(cache.aset_many) if is_async else cache.set_many

    assert set_many({"before": "new", "large": bytes(2**20), "after": "new"}) == ["large"]
    assert cache.get_many(["before", "large", "after"]) == {"before": "new", "after": "new"}


def test_a_set_that_is_too_large_spares_the_value_of_a_later_one(new_cache, proxy):
    cache = new_cache(proxy.url)
    cache.set("key", "old")
    proxy.faults = [lambda: cache.set("key", "later")]

    cache.set("key", bytes(2**20))
    assert cache.get("key") == "later"


def test_an_add_that_is_too_large_keeps_the_value(cache):
    cache.set("key", "old")

    with pytest.raises(RefusedError, match="too-large"):
        cache.add("key", bytes(2**20))
    assert cache.get("key") == "old"


def test_cache_objects_share_their_connections_and_close_keeps_them(new_cache, proxy):
    def serve_request():
        cache = new_cache(proxy.url)
        cache.get("key")
        cache.close()

    serve_request()
    before = proxy.connections
    for _ in range(5):
        with ThreadPoolExecutor(1) as thread:
            thread.submit(serve_request).result()

    assert proxy.connections == before


def test_a_location_may_have_semicolons_or_be_left_to_the_environment(new_cache, urls):
    new_cache(";".join(urls)).set("key", 1)

    assert new_cache("").get("key") == 1


@pytest.mark.parametrize(
    ("params", "message"),
    [({"OPTIONS": {"PASSWORD": "x"}}, "no option 'PASSWORD'"), ({"KEY_PREFIX": "x" * 1000}, "shorter prefix")],
)
def test_a_wrong_setting_is_named(params, message):
    with pytest.raises(ImproperlyConfigured, match=message):
        KvCache("", params)
