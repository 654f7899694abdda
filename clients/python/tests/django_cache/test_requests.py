"""The cache and the session engine behind Django's handlers."""

import asyncio
import inspect
import pickle
import signal

import django
import pytest
from asgiref.sync import async_to_sync
from django.core.cache import caches
from django.core.cache.backends.base import BaseCache
from django.http import HttpResponse
from django.test import AsyncClient, Client, override_settings
from django.urls import path

from akka_kv import RefusedError, UnavailableError
from akka_kv.django import KvCache
from akka_kv.django.sessions import SessionStore

from .conftest import PATIENT
from .waiting import eventually


def visit(request):
    request.session["visits"] = request.session.get("visits", 0) + 1
    return HttpResponse(str(request.session["visits"]))


def peek(request):
    return HttpResponse(str(request.session.get("visits")))


async def count(request):
    cache = caches["default"]
    await cache.aadd("count", 0)
    return HttpResponse(str(await cache.aincr("count")))


urlpatterns = [path("visit", visit), path("peek", peek), path("count", count)]


@pytest.fixture
def site(request, proxy, prefix):
    backend = {"BACKEND": "akka_kv.django.KvCache", "LOCATION": proxy.url, "KEY_PREFIX": prefix}
    with override_settings(
        CACHES={"default": backend | {"OPTIONS": getattr(request, "param", PATIENT)}},
        ROOT_URLCONF=__name__,
        MIDDLEWARE=["django.contrib.sessions.middleware.SessionMiddleware"],
        SESSION_ENGINE="akka_kv.django.sessions",
    ):
        yield
        caches["default"].disconnect()


def test_every_async_method_of_base_cache_is_replaced():
    names = [name for name, method in vars(BaseCache).items() if inspect.iscoroutinefunction(method)]

    assert [name for name in names if getattr(KvCache, name) is getattr(BaseCache, name)] == []


@pytest.mark.usefixtures("site")
def test_concurrent_async_requests_count_each_once():
    async def visit_together():
        return await asyncio.gather(*(AsyncClient().get("/count") for _ in range(10)))

    assert sorted(int(answer.content) for answer in asyncio.run(visit_together())) == list(range(1, 11))


@pytest.mark.usefixtures("site")
def test_an_async_view_under_wsgi_keeps_its_connection_across_event_loops(proxy):
    assert Client().get("/count").content == b"1"
    before = proxy.connections

    assert [Client().get("/count").content for _ in range(2)] == [b"2", b"3"]
    assert proxy.connections == before


@pytest.mark.parametrize("site", [{"timeout": 5, "attempt_timeout": 5}], indirect=True)
def test_an_outage_logs_nobody_out(site, proxy):
    browser = Client(raise_request_exception=False)
    eventually(lambda: browser.get("/visit").status_code == 200)

    proxy.is_down = True
    assert browser.get("/peek").status_code == 500
    if django.VERSION >= (5, 1):
        with pytest.raises(UnavailableError):
            async_to_sync(SessionStore("any-session").aload)()
    proxy.is_down = False

    eventually(lambda: browser.get("/peek").content == b"1")


@pytest.mark.usefixtures("site")
def test_a_session_key_that_a_visitor_has_made_up_is_replaced():
    browser = Client()
    browser.cookies["sessionid"] = "made-up-by-the-visitor"

    assert [browser.get("/visit").content for _ in range(2)] == [b"1", b"2"]
    assert browser.cookies["sessionid"].value != "made-up-by-the-visitor"


class Unreadable:
    """Like an object whose class a deployment has removed."""

    def __reduce__(self):
        return pickle.loads, (b"cremoved_module\nCart\n.",)


class Interrupting:
    def __reduce__(self):
        return signal.raise_signal, (signal.SIGTERM,)


def session_with(**items):
    session = SessionStore()
    session.update(items)
    session.create()
    return session


# Sessions have async methods since Django 5.1.
in_each_style = pytest.mark.parametrize("is_async", [False, True] if django.VERSION >= (5, 1) else [False])


def in_style(session, method, is_async):
    return async_to_sync(getattr(session, f"a{method}")) if is_async else getattr(session, method)


@pytest.mark.usefixtures("site")
def test_a_visitor_whose_session_cannot_be_unpickled_gets_a_new_one(caplog):
    old = session_with(visits=7, cart=Unreadable())
    browser = Client()
    browser.cookies["sessionid"] = old.session_key

    assert [browser.get("/visit").content for _ in range(2)] == [b"1", b"2"]
    assert browser.cookies["sessionid"].value != old.session_key
    assert "removed_module" in caplog.text
    with pytest.raises(ModuleNotFoundError):
        caches["default"].get(old.cache_key)


@pytest.mark.usefixtures("site")
@in_each_style
def test_a_session_that_cannot_be_unpickled_loads_as_empty(is_async):
    session = SessionStore(session_with(cart=Unreadable()).session_key)

    assert in_style(session, "load", is_async)() == {}
    assert session.session_key is None


@pytest.mark.usefixtures("site")
@in_each_style
def test_a_session_that_grows_too_large_keeps_its_last_state(is_async):
    session = session_with(user="ada")
    session["upload"] = bytes(2**20)

    with pytest.raises(RefusedError, match="too-large"):
        in_style(session, "save", is_async)()
    assert SessionStore(session.session_key).load() == {"user": "ada"}


@pytest.mark.usefixtures("site")
def test_a_time_limit_that_strikes_while_a_session_is_unpickled_logs_nobody_out():
    def time_out(number, frame):
        raise TimeoutError

    session = SessionStore(session_with(cart=Interrupting()).session_key)
    before = signal.signal(signal.SIGTERM, time_out)
    try:
        with pytest.raises(TimeoutError):
            session.load()
    finally:
        signal.signal(signal.SIGTERM, before)
    assert session.session_key
