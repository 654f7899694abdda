"""The client under tracing and mocks that wrap its HTTP libraries."""

import contextlib
import http.client
import logging
import re
from pathlib import Path

import pytest
import urllib3
from support.programs import output_of
from support.styles import PATIENCE, PATIENT

import akka_kv
from akka_kv import Kv, OutcomeUnknownError


def test_tracing_that_wraps_urllib3_sees_a_request_and_adds_a_header(server, begin, monkeypatch):
    urlopen, spans = urllib3.HTTPConnectionPool.urlopen, []

    def trace(pool, method, url, body, headers, **options):
        response = urlopen(pool, method, url, body, {**headers, "traceparent": "span"}, **options)
        spans.append((method, f"{pool.scheme}://{pool.host}:{pool.port}{url}", response.status))
        return response

    monkeypatch.setattr(urllib3.HTTPConnectionPool, "urlopen", trace)
    assert traceparent_of_a_delete(server, begin) == "span"
    assert spans == [("DELETE", f"{server.url}/v0/entity?id=k", 202)]


def test_tracing_that_wraps_the_inner_method_of_a_pool_sees_the_address_of_the_connection(server, begin, monkeypatch):
    make_request, addresses = urllib3.HTTPConnectionPool._make_request, []

    def trace(pool, connection, *args, **options):
        addresses.append(f"http://{connection.host}:{connection.port}")
        return make_request(pool, connection, *args, **options)

    # New Relic's agent wraps this method.
    monkeypatch.setattr(urllib3.HTTPConnectionPool, "_make_request", trace)
    assert traceparent_of_a_delete(server, begin) is None
    assert addresses == [server.url]


def test_tracing_that_wraps_http_client_sees_a_request_and_adds_a_header(server, begin, monkeypatch):
    putrequest, getresponse = http.client.HTTPConnection.putrequest, http.client.HTTPConnection.getresponse
    events = []

    def begin_span(connection, method, url, **options):
        events.append((method, f"http://{connection.host}:{connection.port}{url}"))
        putrequest(connection, method, url, **options)
        connection.putheader("traceparent", "span")

    def end_span(connection):
        response = getresponse(connection)
        events.append(response.status)
        return response

    monkeypatch.setattr(http.client.HTTPConnection, "putrequest", begin_span)
    monkeypatch.setattr(http.client.HTTPConnection, "getresponse", end_span)
    assert traceparent_of_a_delete(server, begin) == "span"
    assert events == [("DELETE", f"{server.url}/v0/entity?id=k"), 202]


def test_tracing_that_fails_in_the_request_method_of_http_client_is_not_called(server, begin, monkeypatch):
    def trace(*args, **options):
        raise LookupError("This thread has no segment.")

    # AWS X-Ray wraps this method.
    monkeypatch.setattr(http.client.HTTPConnection, "_send_request", trace)
    assert traceparent_of_a_delete(server, begin) is None


def traceparent_of_a_delete(server, begin):
    with Kv(server.url, **PATIENT) as kv:
        call = begin(kv.delete, "k")
        exchange = server.next("DELETE")
        exchange.answer(202)
        call.result(PATIENCE)
    return exchange.headers["traceparent"]


def test_a_urllib3_that_repeats_requests_cannot_repeat_a_write(server, monkeypatch):
    urlopen = urllib3.HTTPConnectionPool.urlopen

    def insist(*args, **options):
        with contextlib.suppress(urllib3.exceptions.HTTPError):
            return urlopen(*args, **options)
        return urlopen(*args, **options)

    monkeypatch.setattr(urllib3.HTTPConnectionPool, "urlopen", insist)
    server.script = lambda exchange: exchange.hang_up()
    with Kv(server.url, **PATIENT) as kv, pytest.raises(OutcomeUnknownError):
        kv.put("k", "v")
    assert server.seen == ["PUT"]


def test_calls_work_while_http_client_prints_its_traffic(connect, server, monkeypatch, capsys):
    monkeypatch.setattr(http.client.HTTPConnection, "debuglevel", 1)
    server.script = lambda exchange: exchange.answer(200, b"v")
    assert connect(server.url, api_key="secret").get("k").value == b"v"
    assert "secret" not in capsys.readouterr().out


def test_urllib3_logs_the_requests_of_others_but_not_the_clients(server, caplog):
    caplog.set_level(logging.DEBUG)
    server.script = lambda exchange: exchange.answer(200, b"v")
    with Kv(server.url, **PATIENT) as kv:
        kv.get("secret")
    assert caplog.messages == []
    with urllib3.PoolManager() as pools:
        pools.request("GET", f"{server.url}/other")
    assert "GET /other" in caplog.text


def test_both_styles_work_where_urllib3_future_has_replaced_urllib3(server):
    server.keep_entries()
    program = """
import sys, urllib3
urllib3.AsyncPoolManager = object
urllib3.HTTPConnectionPool.urlopen = None
del urllib3.connection._HTTPConnection
import asyncio, akka_kv.asyncio
akka_kv.Kv(sys.argv[1], timeout=600, attempt_timeout=600).put("k", "v")
print(asyncio.run(akka_kv.asyncio.Kv(sys.argv[1], timeout=600, attempt_timeout=600).get("k")).text())
"""
    assert output_of(program, server.url) == ["v"]
    assert server.seen == ["PUT", "GET"]


def test_the_client_imports_no_private_name_of_a_library():
    lines = [line for path in Path(akka_kv.__file__).parent.rglob("*.py") for line in path.read_text().splitlines()]
    imports = [line for line in lines if re.match(r"\s*(import|from(?=.* import )) (?!\.|akka_kv)", line)]
    # Python documents this module.
    assert [line for line in imports if re.search(r"\b_[A-Za-z]", line)] == ["import _thread"]


def test_calls_work_while_a_mocking_library_is_active(connect, server, tmp_path):
    server.script = lambda exchange: exchange.answer(200, b"v")
    try:
        import vcr.stubs.aiohttp_stubs
    except (ImportError, AttributeError):
        pytest.skip("vcrpy is missing, or too old for this aiohttp")
    with vcr.use_cassette(str(tmp_path / "cassette.yaml"), ignore_localhost=True):
        assert connect(server.url).get("k").value == b"v"
