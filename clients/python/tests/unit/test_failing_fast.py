import pytest
from support.styles import PATIENCE

from akka_kv import Delete, UnavailableError


@pytest.fixture(autouse=True)
def _short_outage(monkeypatch):
    monkeypatch.setattr("akka_kv._client._OUTAGE", 0.04)


def test_a_call_that_fails_fast_says_why(connect, server):
    server.script = lambda exchange: exchange.refuse(503, "not-ready")
    kv = connect(server.url, fail_fast=True)
    with pytest.raises(UnavailableError, match="All nodes have been failing"):
        kv.get("k")
    assert "All nodes have been failing" in str(kv.batch([Delete("k")])[0].error)


def test_a_node_whose_answers_arrive_in_part_is_not_down(connect, server, begin):
    call = begin(connect(server.url, fail_fast=True).get, "k")
    # The pause between these attempts is longer than an outage.
    for _ in range(2):
        exchange = server.next()
        exchange.wfile.write(b"HTTP/1.1 200 OK\r\nContent-Length: 8\r\n\r\nhalf")
        exchange.hang_up()
    server.next().answer(200, b"whole")
    assert call.result(PATIENCE).value == b"whole"
