import math
import random

import pytest
from support.styles import PATIENCE, eventually

from akka_kv import OutcomeUnknownError, Put, UnavailableError
from akka_kv._transport.extension import Extension
from akka_kv._transport.node import Node
from akka_kv._transport.upload_window import FLOOR, Delivery, UploadWindow

from .server import VERSION, Server


@pytest.mark.parametrize(
    ("deliveries", "credit"),
    [
        pytest.param([], 0, id="none"),
        pytest.param([(9, 100, 900), (9.5, 200, 700)], 300, id="the sum of the bytes"),
        pytest.param([(9, 100, 100), (9.1, 200, 250), (9.2, 100, 100)], 250, id="at most what was in flight at once"),
        pytest.param([(8, 100, 100)], 100, id="sent 0.4 attempt timeouts ago"),
        pytest.param([(9, 100, 100), (7.9, 900, 900)], 100, id="none for a slow upload"),
    ],
)
def test_a_window_is_a_share_of_the_floor_plus_one_and_a_half_credits(deliveries, credit):
    window = UploadWindow(urls=4, attempt_timeout=5)
    for delivery in deliveries:
        window.delivered(Delivery(*delivery))
    assert window.size_at(10) == FLOOR / 4 + 1.5 * credit


def test_deliveries_in_any_order_give_the_credit_of_the_rule():
    chance, window, deliveries = random.Random(1), UploadWindow(urls=1, attempt_timeout=50), []
    for now in range(1000):
        size = chance.randrange(1, 1000)
        deliveries.append(Delivery(now - chance.randrange(25), size, size + chance.randrange(6000)))
        window.delivered(deliveries[-1])
        recent = [each for each in deliveries if each.sent_at >= now - 20]
        credit = min(sum(each.size for each in recent), max((each.in_flight for each in recent), default=0))
        assert window.size_at(now) == FLOOR + 1.5 * credit


def test_uploads_wait_until_the_window_has_room_and_small_writes_pass_them(connect, server, begin):
    kv = connect(server.url)
    calls = [begin(kv.put, "k", bytes(100_000)) for _ in range(5)]
    first = [server.next("PUT") for _ in range(2)]
    calls.append(begin(kv.put, "k", bytes(2048)))
    small = server.next("PUT")
    assert len(small.body) == 2048
    for exchange in (small, *first):
        exchange.answer(201)
    # These three would not fit in a first window.
    for exchange in [server.next("PUT") for _ in range(3)]:
        exchange.answer(201)
    assert all(call.result(PATIENCE) for call in calls)


def test_an_upload_that_never_gets_its_turn_is_not_applied(connect, server):
    kv = connect(server.url, timeout=0.5)
    queue = kv._ring().nodes[0].uploads_of(10_000)
    queue.enter("an upload that hangs", FLOOR)
    with pytest.raises(UnavailableError):
        kv.put("k", bytes(10_000))
    assert server.seen == []


def test_only_a_body_above_its_share_of_2_kib_waits_for_other_small_ones(connect, server):
    server.script = lambda exchange: exchange.answer(201)
    kv = connect([server.url, f"{server.url}/second"], timeout=2)
    for node in kv._ring().nodes:
        node.uploads_of(1025).enter("small writes that hang", FLOOR)
    assert kv.put("k", bytes(1024))
    with pytest.raises(UnavailableError):
        kv.put("k", bytes(1025))
    assert server.seen.count("PUT") == 1


@pytest.mark.parametrize("size", [2000, 10_000])
def test_reads_do_not_prolong_the_wait_behind_uploads_that_hang(connect, server, begin, size):
    server.script = lambda exchange: exchange.answer(200, b"v")
    kv = connect([server.url, f"{server.url}/second"], timeout=1)
    for node in kv._ring().nodes:
        node.uploads_of(size).enter("uploads that hang", FLOOR)
    upload = begin(kv.put, "k", bytes(size))
    eventually(lambda: kv.get("k") and upload.done())
    assert isinstance(upload.exception(), UnavailableError)


def test_only_the_window_of_small_bodies_moves_with_the_calls_that_wait_for_a_place():
    node = Node("http://node", lambda: UploadWindow(urls=1, attempt_timeout=5))
    for call in range(65):
        node.queue.enter(call, 1)
    node.served(now=1)
    node.queue.leave(0)
    node.served(now=2)
    assert [node.queue.served_at, node.uploads_of(2048).served_at, node.uploads_of(2049).served_at] == [2, 1, -math.inf]


def test_only_a_small_conditional_upload_waits_for_the_node_of_its_key(connect, server):
    server.script = lambda exchange: exchange.answer(201)
    kv = connect([server.url, f"{server.url}/second"], timeout=2)
    for size in (2048, 2049):
        kv._ring().order("k", None)[0].uploads_of(size).enter("other uploads", FLOOR)
    assert kv.put("k", bytes(2049), if_version=VERSION)
    with pytest.raises(UnavailableError):
        kv.put("k", bytes(2048), if_version=VERSION)
    assert server.seen.count("PUT") == 1


@pytest.mark.parametrize("size", [1000, 10_000])
def test_a_batch_takes_any_node_that_has_room(connect, server, size):
    server.script = lambda exchange: exchange.answer(200, {"results": [{"status": 201}] * exchange.body.count(b"put")})
    kv = connect([server.url, f"{server.url}/second"], timeout=2)
    kv._ring().nodes[0].uploads_of(size).enter("uploads that hang", FLOOR)
    assert all(kv.batch([Put("k", bytes(size))])[0].ok for _ in range(4))


def test_uploads_do_not_wait_behind_those_to_a_node_that_hangs(connect, server, begin):
    with Server() as hung:
        server.script = lambda exchange: exchange.answer(201)
        kv = connect([server.url, hung.url])
        # One of these fills a first window.
        calls = [begin(kv.put, "k", bytes(100_000)) for _ in range(8)]
        stuck = hung.next("PUT")
        eventually(lambda: sum(call.done() for call in calls) == 7)
        assert server.seen.count("PUT") == 7
        stuck.answer(201)
        assert all(call.result(PATIENCE) for call in calls)


def test_an_answer_that_keeps_arriving_may_outlast_the_attempt_timeout(connect, server, begin):
    call = begin(connect(server.url, attempt_timeout=1).get, "k")
    exchange = server.next()
    exchange.wfile.write(f'HTTP/1.1 200 OK\r\nETag: "{VERSION}"\r\nContent-Length: 75\r\n\r\n'.encode())
    for _ in range(75):
        exchange.wfile.write(b"v")
        exchange.is_over.wait(0.02)
    assert call.result(PATIENCE).value == b"v" * 75


def test_an_answer_that_stalls_is_given_up(connect, server, begin):
    call = begin(connect(server.url, attempt_timeout=1).get, "k")
    server.next().wfile.write(b"HTTP/1.1 200 OK\r\nContent-Length: 8\r\n\r\nhalf")
    server.next().answer(200, b"whole")
    assert call.result(PATIENCE).value == b"whole"


def test_a_renewal_waits_beyond_its_share_while_earlier_uploads_arrive(connect, server, begin):
    kv = connect(server.url)
    for _ in range(4):
        begin(kv.put, "k", bytes(10_000))
    uploads = [server.next("PUT") for _ in range(4)]
    # An attempt's share is a third of what is left after the first interval, so 1.5 s.
    lock = kv.lock("l", ttl=4.6, renew_interval=0.1, safety_margin=0)
    acquiring = begin(lock.acquire)
    server.next().refuse(404, "not-found")
    server.next("PUT").answer(201)
    renewal = server.next("PUT")
    for upload in uploads:
        renewal.is_over.wait(0.45)
        upload.answer(201)
    assert server.waiting.empty()
    renewal.answer(201)
    server.keep_entries()
    assert acquiring.result(PATIENCE)
    assert lock.is_held


@pytest.mark.parametrize(
    ("ahead", "is_fixed", "end", "limit"),
    [
        pytest.param([], False, 5, 20, id="alone"),
        pytest.param([4, 8, 12, 16, 20], False, 25, 40, id="behind uploads"),
        pytest.param([4, 8, 12], True, 15, 20, id="a lock's deadline stays, and has room for another attempt"),
    ],
)
def test_an_attempt_of_5_s_in_a_call_of_20_s_ends_by_the_rules_for_a_full_link(ahead, is_fixed, end, limit):
    now, deadline = 0, 5
    extension = Extension(0, 5, 20, is_deadline_fixed=is_fixed)
    while now < deadline:
        now = deadline
        extension.waited = max((moment for moment in ahead if moment <= now), default=0)
        deadline = extension.prolong(deadline)
    assert (now, extension.limit) == (end, limit)


def test_silent_uploads_are_given_up_after_one_attempt_timeout_although_their_url_answers(connect, server, begin):
    kv = connect(server.url, attempt_timeout=1, timeout=600)
    # As after a balancer's failover. The second upload overfills the window.
    first = begin(kv.put, "k", bytes(10_000))
    server.next("PUT")
    second = begin(kv.put, "k", bytes(FLOOR))
    for call in (first, second):
        with pytest.raises(OutcomeUnknownError):
            call.result(PATIENCE)


def test_idle_connections_are_not_used_after_a_timeout(connect, server, begin):
    kv = connect(server.url, attempt_timeout=1, timeout=600)
    calls = [begin(kv.get, "k") for _ in range(3)]
    old = [server.next() for _ in calls]
    for exchange in old:
        exchange.answer(200, b"v")
    assert all(call.result(PATIENCE) for call in calls)

    call = begin(kv.get, "k")
    server.next()
    repeat = server.next()
    repeat.answer(200, b"v")
    assert call.result(PATIENCE)
    assert repeat.connection not in [exchange.connection for exchange in old]


def test_a_connection_that_has_worked_since_an_attempt_began_outlives_its_timeout(connect, server, begin):
    kv = connect(server.url, attempt_timeout=1, timeout=600)
    call = begin(kv.get, "k")
    server.next()
    other = begin(kv.get, "other")
    healthy = server.next()
    healthy.answer(200, b"v")
    assert other.result(PATIENCE)

    repeat = server.next()
    repeat.answer(200, b"v")
    assert call.result(PATIENCE)
    assert repeat.connection is healthy.connection


@pytest.mark.parametrize(("size", "load"), [(50_000, 0), (2048, 2048)])
def test_only_a_large_upload_leaves_the_window_once_a_later_one_is_confirmed(connect, server, begin, size, load):
    kv = connect([server.url, f"{server.url}/second"], attempt_timeout=600, timeout=600)
    hung = begin(kv.put, "k", bytes(size), if_version=VERSION)
    held = server.next("PUT")
    later = begin(kv.put, "k", bytes(size), if_version=VERSION)
    server.next("PUT").answer(201)
    assert later.result(PATIENCE)
    assert sum(node.uploads_of(size).load for node in kv._ring().nodes) == load
    held.answer(201)
    assert hung.result(PATIENCE)
