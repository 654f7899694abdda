"""The settings of the package of b0f8ac7, and cache entries and a session as that package stored them.

Like the files of tests/Released it never changes: every later package must find these values.
"""

import os
from importlib import import_module

import pytest
from django.conf import settings
from django.core.cache import caches
from django.test import override_settings

from akka_kv import Kv

TTL = 600
FLAG = b"\x80\x05\x88."
CART = b"\x80\x05\x95\x18\x00\x00\x00\x00\x00\x00\x00}\x94\x8c\x05items\x94]\x94(K\x01\x8c\x03two\x94es."
SESSION = b"\x80\x05\x95\x0f\x00\x00\x00\x00\x00\x00\x00}\x94\x8c\x06visits\x94K\x02s."


@pytest.fixture
def released(urls, prefix):
    options = {
        "api_key": os.environ.get("KV_API_KEY"),
        "ca_file": os.environ.get("KV_CA"),
        "timeout": 60,
        "attempt_timeout": 30,
    }
    backend = {"BACKEND": "akka_kv.django.KvCache", "LOCATION": urls, "KEY_PREFIX": f"{prefix}/a", "OPTIONS": options}
    with override_settings(CACHES={"default": backend}, SESSION_ENGINE="akka_kv.django.sessions"):
        yield caches["default"]
        caches["default"].disconnect()


def test_the_cache_finds_the_released_entries(released, prefix):
    assert isinstance(released.client, Kv)
    folder = f"django/{prefix}%2Fa/{prefix}/a"
    released.client.put(f"{folder}:1:count", b"-41", ttl=TTL)
    released.client.put(f"{folder}:1:flag", FLAG, ttl=TTL)
    released.client.put(f"{folder}:2:ключ", CART, ttl=TTL)

    assert released.incr("count") == -40
    assert released.get("flag") is True
    assert released.get("ключ", version=2) == {"items": [1, "two"]}


@pytest.mark.filterwarnings("ignore:Cache key will cause errors")
def test_the_cache_finds_a_released_entry_whose_key_is_hashed(new_cache, prefix):
    cache = new_cache(KEY_FUNCTION=lambda key, *_: key)
    cache.client.put(
        f"django/{prefix}/#1c8123314be794fecd4622dd336c932c8c1592f8e3aa12eebf2e98aba92efd11", b"7", ttl=TTL
    )

    assert cache.get("k" * 2000) == 7


def test_a_released_session_is_loaded(released, prefix):
    session_key = "u1k8q0x7m2c9d4e5f6g3h1j2n8p7r6s5"
    key = f"django/{prefix}%2Fa/{prefix}/a:1:django.contrib.sessions.cache{session_key}"
    released.client.put(key, SESSION, ttl=TTL)

    assert import_module(settings.SESSION_ENGINE).SessionStore(session_key)["visits"] == 2
