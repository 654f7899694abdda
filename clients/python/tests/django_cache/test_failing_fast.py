import time
from concurrent.futures import ThreadPoolExecutor

import pytest
from django.core.exceptions import ImproperlyConfigured

from akka_kv import UnavailableError

from .conftest import PATIENT
from .waiting import eventually

GIVES_UP_EARLY = "All nodes have been failing"


@pytest.mark.parametrize("options", [{}, {"fail_fast": True}])
def test_a_call_gives_up_long_before_its_timeout(new_cache, proxy, options):
    proxy.is_down = True
    began = time.monotonic()

    with pytest.raises(UnavailableError, match=GIVES_UP_EARLY):
        new_cache(proxy.url, OPTIONS=PATIENT | options).get("key")
    assert time.monotonic() - began < PATIENT["timeout"] / 2


def test_without_fail_fast_a_call_survives_a_restart(new_cache, cache, proxy, monkeypatch):
    monkeypatch.setattr("akka_kv._client._OUTAGE", 0)
    cache.set("key", 1)
    proxy.is_down = True

    with ThreadPoolExecutor() as pool:
        call = pool.submit(new_cache(proxy.url, OPTIONS=PATIENT | {"fail_fast": False}).get, "key")
        eventually(lambda: call.done() or proxy.requests > 5)
        proxy.is_down = False
        assert call.result() == 1


def test_without_fail_fast_calls_give_up_early_once_an_outage_has_lasted_for_the_timeout(new_cache, proxy):
    faulty = new_cache(proxy.url, OPTIONS={"timeout": 2, "fail_fast": False})
    proxy.is_down = True
    began = time.monotonic()

    def gives_up_early():
        with pytest.raises(UnavailableError) as failure:
            faulty.get("key")
        return GIVES_UP_EARLY in str(failure.value)

    eventually(gives_up_early)
    assert time.monotonic() - began >= 2


@pytest.mark.parametrize("flag", ["False", 0, None, []])
def test_fail_fast_must_be_a_bool(new_cache, flag):
    with pytest.raises(ImproperlyConfigured, match=r"'fail_fast' is .*, but must be True or False"):
        new_cache(OPTIONS={"fail_fast": flag})


@pytest.mark.parametrize(("options", "follows"), [({}, True), ({"follow_new_ring": False}, False)])
def test_the_cache_follows_a_new_ring_unless_that_is_turned_off(new_cache, options, follows):
    assert new_cache(OPTIONS=options).client._ring().settings.follow_new_ring is follows
