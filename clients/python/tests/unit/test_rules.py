import pytest

from akka_kv import UnavailableError
from akka_kv._calls.events import EventParser
from akka_kv._transport.identity import RingIdentity
from akka_kv._transport.node import Node
from akka_kv._transport.queue import Queue
from akka_kv._transport.schedule import Schedule
from akka_kv._transport.upload_window import UploadWindow

DOWN = UnavailableError("down")


def node_at(url):
    return Node(url, lambda: UploadWindow(1, 5))


def test_a_call_prefers_a_node_that_is_not_avoided():
    first, second = node_at("a"), node_at("b")
    first.failed(DOWN, sent_at=0, now=0)
    assert Schedule([first, second]).next(0) == (second, 0)


def test_one_busy_node_delays_no_call_but_two_do():
    nodes = [node_at("a"), node_at("b"), node_at("c")]
    schedule = Schedule(nodes)
    schedule.refused(nodes[0], retry_after=1, now=0)
    assert schedule.next(0) == (nodes[1], 0)
    schedule.refused(nodes[1], retry_after=1, now=0)
    node, wait = schedule.next(0)
    assert node is nodes[2]
    assert 0 < wait < 1


def test_a_probe_that_never_ends_is_replaced():
    node = node_at("a")
    node.failed(DOWN, sent_at=0, now=0)
    assert [node.begin_probe(now, timeout=5) for now in (0, 1, 2, 6)] == [False, True, False, True]


def test_a_node_is_down_after_a_second_of_failures_until_it_answers_a_call():
    node = node_at("a")
    node.failed(DOWN, sent_at=0, now=0.5)
    assert node.outage < 1
    node.restore()
    node.failed(DOWN, sent_at=1, now=1)
    assert node.outage >= 1
    node.served(4.5)
    node.failed(DOWN, sent_at=0, now=5)
    assert node.outage < 1


def test_a_queue_admits_in_order_while_its_load_is_below_its_capacity():
    queue = Queue(lambda: 10)
    assert [queue.enter("first", 5), queue.enter("heavy", 20)] == [None, None]
    second, third = queue.enter("second", 5), queue.enter("third", 1)
    queue.leave("heavy")
    assert (second.is_set, third.is_set) == (True, False)
    queue.leave("first")
    assert (third.is_set, queue.load) == (True, 6)


def test_a_waiter_that_gives_up_is_not_admitted():
    queue = Queue(lambda: 1)
    queue.enter("first", 1)
    impatient, patient = queue.enter("impatient", 1), queue.enter("patient", 1)
    queue.leave("impatient")
    queue.leave("first")
    assert (impatient.is_set, patient.is_set, queue.load) == (False, True, 1)


@pytest.mark.parametrize(
    ("urls", "answers", "seconds", "moves"),
    [("ab", 60, 2, True), ("a", 60, 2, False), ("ab", 10, 2, False), ("ab", 60, 0.5, False)],
)
def test_a_client_moves_only_when_all_urls_have_long_led_to_another_ring(urls, answers, seconds, moves):
    identity = RingIdentity(["a", "b"], timeout=15, may_move=True)
    identity.offer("old")
    leaving = identity.leaving
    for count in range(answers):
        identity.hear(urls[count % len(urls)], "new", count / answers * seconds)
    assert (identity.name, leaving.is_set) == ("new" if moves else "old", moves)


@pytest.mark.parametrize(
    ("old", "dead", "new", "moves"),
    [
        ("a", "bc", "a", True),
        ("abc", "c", "ab", True),
        ("abc", "", "ab", False),
        # An emptied node that has founded a ring of its own, while the client's ring is down.
        ("abc", "bc", "a", False),
    ],
)
def test_a_client_moves_without_dead_urls_if_most_that_it_has_heard_lead_to_another_ring(old, dead, new, moves):
    identity = RingIdentity(list("abc"), timeout=15, may_move=True)
    identity.offer("old")
    for url in old:
        identity.hear(url, "old", 0)
    for url in dead:
        identity.miss(url, 0)
    for count in range(100):
        identity.hear(new[count % len(new)], "new", count)
    assert identity.name == ("new" if moves else "old")


def test_a_client_stays_while_the_last_url_of_its_ring_restarts():
    identity = RingIdentity(list("abc"), timeout=15, may_move=True)
    identity.offer("old")
    identity.hear("c", "old", 0)
    identity.miss("c", 0)
    for count in range(140):
        identity.hear("ab"[count % 2], "new", count / 10)
    assert identity.name == "old"


@pytest.mark.parametrize("size", [1, 7, 1000])
def test_events_are_parsed_wherever_the_chunks_end(size):
    stream = b": comment\n\nevent: put\r\ndata: {}\r\n\r\nevent: synced\nid: a:b\n\nevent: torn\n"
    parser = EventParser()
    events = [event for start in range(0, len(stream), size) for event in parser.push(stream[start : start + size])]
    assert events == [{b"event": b"put", b"data": b"{}"}, {b"event": b"synced", b"id": b"a:b"}]


def test_a_client_that_may_not_move_keeps_its_ring():
    identity = RingIdentity(["a"], timeout=15, may_move=False)
    identity.offer("old")
    objections = {identity.hear("a", "new", now) for now in range(100)}
    assert objections == {
        "a belongs to the ring new, but this client uses the ring old. "
        "Check the URL. To use that ring, restart this program, or turn on follow_new_ring."
    }
    assert (identity.name, identity.successor, identity.leaving.is_set) == ("old", None, False)
