import json

import pytest

from akka_kv import Put
from akka_kv._transport.batch_cut import BatchCut, FailedRequest

from .server import Server


def puts(count, size):
    return [Put(str(key), bytes(size)) for key in range(count)]


def serve(server, loses=lambda count: False):
    """Returns the numbers of operations in the requests so far."""
    counts = []

    def script(exchange):
        count = len(json.loads(exchange.body or b'{"operations":[]}')["operations"])
        if count:
            counts.append(count)
            if loses(count):
                return exchange.hang_up()
        return exchange.answer(200, {"results": [{"status": 201}] * count})

    server.script = script
    return counts


@pytest.fixture
def slow_kv(connect, server, monkeypatch):
    """A client for which each failure is a timeout, and no answer earns a larger request."""
    monkeypatch.setattr("akka_kv._transport.batch_cut._LATE", -1)
    monkeypatch.setattr("akka_kv._transport.upload_window._GROWTH", 0)
    return connect(server.url)


@pytest.mark.parametrize(
    ("failure", "limit"),
    [
        pytest.param((2, 100_000, 5), 25_000, id="a timeout"),
        pytest.param((2, 5000, 5), 4096, id="a timeout near the minimum"),
        pytest.param((2, 4096, 5), 2**20, id="a small request to a node that hangs"),
        pytest.param((1, 900_000, 5), 2**20, id="a timeout of one large value"),
        pytest.param((2, 100_000, 0.01), 2**20, id="a quick failure"),
    ],
)
def test_only_a_timeout_that_smaller_requests_could_avoid_cuts_them(failure, limit):
    cut = BatchCut(attempt_timeout=5)
    cut.ended([FailedRequest(*failure)])
    assert [cut.try_split(limit), cut.try_split(limit + 1)] == [False, limit < 2**20]


def test_each_timeout_cuts_eight_requests_to_a_quarter_of_the_smallest():
    cut = BatchCut(attempt_timeout=5)
    cut.ended([FailedRequest(2, size, 5) for size in (40_000, 100_000)])
    assert sum(cut.try_split(10_001) for _ in range(20)) == 16
    cut.ended([FailedRequest(2, 100_000, 5)])
    assert not cut.try_split(10_001)


def test_the_timeouts_of_many_batches_cut_no_more_requests_than_those_of_one():
    cut = BatchCut(attempt_timeout=5)
    for _ in range(100):
        cut.ended([FailedRequest(2, 40_000, 5)])
    assert sum(cut.try_split(10_001) for _ in range(20)) == 8


def test_while_the_ring_hangs_the_cut_costs_a_batch_only_one_more_request(slow_kv, server):
    counts = serve(server, loses=lambda count: True)
    slow_kv.batch(puts(12, 8000))
    slow_kv.batch(puts(12, 8000))
    assert counts == [12, 3, 9]


def test_a_batch_stays_with_one_node_and_what_it_has_proved_there_does_not_hold_for_the_next(connect, server):
    with Server() as second:
        counts = [serve(server), serve(second)]
        kv = connect([server.url, second.url], attempt_timeout=600, timeout=600)
        kv.batch(puts(12, 30_000))
        assert sorted(counts) == [[], [3, 6, 3]]
        for each in counts:
            each.clear()
        kv.batch(puts(4, 30_000))
        assert sorted(counts) == [[], [3, 1]]


def test_a_timeout_does_not_slow_the_rest_of_its_batch_and_adds_only_a_few_requests_to_the_next(slow_kv, server):
    counts = serve(server, loses=lambda count: len(counts) == 1)
    slow_kv.batch(puts(36, 8000))
    slow_kv.batch(puts(48, 8000))
    assert counts == [12, 12, 12, *[3] * 8, 12, 12]


def test_a_repeat_gets_through_a_slow_link_although_other_batches_come_in_between(slow_kv, server):
    serve(server, loses=lambda count: count > 5)
    assert not any(result.ok for result in slow_kv.batch(puts(36, 8000)))
    for count in range(30):
        slow_kv.batch(puts(count % 3, 100))
    assert all(result.ok for result in slow_kv.batch(puts(36, 8000)))
