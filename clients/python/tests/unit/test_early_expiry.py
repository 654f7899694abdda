"""A key that does not count as absent yet, since a jump of the clocks has expired its value."""

import pytest
from support.styles import PATIENCE

from akka_kv import Kv, UnavailableError
from akka_kv.django import KvCache

from .server import problem


def delay(server, tries):
    """Returns a list that gains an item for each write on absence."""
    claims = []
    server.keep_entries()
    usual = server.script

    def script(exchange):
        if exchange.headers.get("If-None-Match") == "*":
            claims.append(exchange.path)
            if len(claims) <= tries:
                return exchange.refuse(503, "expired-early", outcome="not-applied")
        return usual(exchange)

    server.script = script
    return claims


def test_a_write_waits_until_the_key_counts_as_absent(server):
    claims = delay(server, tries=1)
    with Kv(server.url) as kv:
        kv.put("k", "v", if_exists=False)
    assert len(claims) == 2


def test_a_write_without_the_time_to_wait_fails_and_its_node_is_not_avoided(server):
    claims = delay(server, tries=1)
    with Kv(server.url, timeout=1.9, attempt_timeout=1.9) as kv:
        with pytest.raises(UnavailableError) as raised:
            kv.put("k", "v", if_exists=False)
        assert (raised.value.code, len(claims)) == ("expired-early", 1)
        assert not kv._ring().nodes[0].is_avoided


def test_a_try_finds_the_lock_taken(server):
    delay(server, tries=1)
    with Kv(server.url) as kv:
        assert not kv.lock("l").acquire(blocking=False)


def test_a_wait_for_the_lock_goes_on(server):
    claims = delay(server, tries=2)
    with Kv(server.url) as kv, kv.lock("l", blocking_timeout=PATIENCE):
        assert len(claims) == 3


def test_the_cache_adds_nothing_and_raises_no_error(server, begin):
    cache = KvCache(server.url, {})
    call = begin(cache.add, "k", 1)
    refusal = problem(503, "expired-early", outcome="not-applied")
    server.next("POST").answer(200, {"results": [{"key": "k", "status": 503, "problem": refusal}]})
    assert call.result(PATIENCE) is False
    cache.disconnect()


def test_get_or_set_returns_its_default_after_one_try(server, begin):
    cache = KvCache(server.url, {})
    call = begin(cache.get_or_set, "k", 1)
    server.next().refuse(404, "not-found")
    refusal = problem(503, "expired-early", outcome="not-applied")
    server.next("POST").answer(200, {"results": [{"key": "k", "status": 503, "problem": refusal}]})
    server.next().refuse(404, "not-found")
    assert call.result(PATIENCE) == 1
    cache.disconnect()
