import os
import uuid

import django
import pytest
from django.conf import settings

from akka_kv.django import KvCache

from .proxy import Proxy

# A slow machine must not make a call fail.
PATIENT = {"timeout": 60, "attempt_timeout": 30}

settings.configure(SECRET_KEY="for tests", ALLOWED_HOSTS=["testserver"], USE_TZ=True)
django.setup()


@pytest.fixture(scope="session")
def urls():
    if not os.environ.get("KV_URL"):
        pytest.skip("KV_URL names no ring")
    return os.environ["KV_URL"].split(",")


@pytest.fixture
def prefix():
    return uuid.uuid4().hex


@pytest.fixture
def new_cache(urls, prefix):
    """Unless they are given other settings, the caches of one test have the same entries."""
    caches = []

    def create(location=urls, **params):
        caches.append(KvCache(location, {"KEY_PREFIX": prefix, "OPTIONS": PATIENT, **params}))
        return caches[-1]

    yield create
    for cache in caches:
        cache.disconnect()


@pytest.fixture
def cache(new_cache):
    return new_cache()


@pytest.fixture
def proxy(urls):
    with Proxy(urls[0]) as running:
        yield running


@pytest.fixture
def faulty(new_cache, proxy, monkeypatch):
    """The same entries as `cache`, through the proxy. It repeats a write without waiting."""
    monkeypatch.setattr("akka_kv.django._writes.sleep", lambda seconds: None)
    return new_cache(proxy.url)
