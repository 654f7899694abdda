import pytest

from akka_kv import UnavailableError
from akka_kv._calls.events import EventParser
from akka_kv._transport.identity import RingIdentity
from akka_kv._transport.node import Node
from akka_kv._transport.queue import Queue, Uplink
from akka_kv._transport.schedule import Schedule

DOWN = UnavailableError("down")


def test_a_call_prefers_a_node_that_is_not_avoided():
    first, second = Node("a", 5), Node("b", 5)
    first.failed(DOWN, sent_at=0, now=0)
    assert Schedule([first, second]).next(0) == (second, 0)


def test_one_busy_node_delays_no_call_but_two_do():
    nodes = [Node("a", 5), Node("b", 5), Node("c", 5)]
    schedule = Schedule(nodes)
    schedule.refused(nodes[0], retry_after=1, now=0)
    assert schedule.next(0) == (nodes[1], 0)
    schedule.refused(nodes[1], retry_after=1, now=0)
    node, wait = schedule.next(0)
    assert node is nodes[2]
    assert 0 < wait < 1


def test_a_probe_that_never_ends_is_replaced():
    node = Node("a", 5)
    node.failed(DOWN, sent_at=0, now=0)
    assert [node.begin_probe(now, timeout=5) for now in (0, 1, 2, 6)] == [False, True, False, True]


def test_a_node_is_down_after_a_second_of_failures_until_it_answers_a_call():
    node = Node("a", 5)
    node.failed(DOWN, sent_at=0, now=0.5)
    assert node.outage < 1
    node.restore()
    node.failed(DOWN, sent_at=1, now=1)
    assert node.outage >= 1
    node.served(4.5)
    node.failed(DOWN, sent_at=0, now=5)
    assert node.outage < 1


def test_a_queue_keeps_its_order_and_lets_a_heavy_call_go_alone():
    queue = Queue(10)
    assert queue.enter("first", 5) is None
    heavy, light = queue.enter("heavy", 20), queue.enter("light", 1)
    queue.leave("first")
    assert (heavy.is_set, light.is_set) == (True, False)
    queue.leave("heavy")
    assert (light.is_set, queue.load) == (True, 1)


def test_a_waiter_that_gives_up_makes_room():
    queue = Queue(10)
    queue.enter("first", 5)
    queue.enter("heavy", 20)
    light = queue.enter("light", 1)
    queue.leave("heavy")
    assert (light.is_set, queue.load) == (True, 6)


@pytest.mark.parametrize(("duration", "is_served", "factor"), [(0, True, 2), (0, False, 1), (5, False, 0.5)])
def test_the_upload_window_follows_the_link_and_is_forgotten(duration, is_served, factor):
    uplink = Uplink(attempt_timeout=5)
    first = uplink.queue_at(0).capacity
    uplink.measured(first, 0, duration, is_served)
    assert uplink.queue_at(duration).capacity == first * factor
    assert uplink.queue_at(60).capacity == first


@pytest.mark.parametrize(
    ("urls", "answers", "seconds", "moves"),
    [("ab", 60, 2, True), ("a", 60, 2, False), ("ab", 10, 2, False), ("ab", 60, 0.5, False)],
)
def test_a_client_moves_only_when_all_urls_have_long_led_to_another_ring(urls, answers, seconds, moves):
    identity = RingIdentity(["a", "b"])
    identity.offer("old")
    leaving = identity.leaving
    for count in range(answers):
        identity.hear(urls[count % len(urls)], "new", count / answers * seconds)
    assert (identity.name, leaving.is_set) == ("new" if moves else "old", moves)


@pytest.mark.parametrize("size", [1, 7, 1000])
def test_events_are_parsed_wherever_the_chunks_end(size):
    stream = b": comment\n\nevent: put\r\ndata: {}\r\n\r\nevent: synced\nid: a:b\n\nevent: torn\n"
    parser = EventParser()
    events = [event for start in range(0, len(stream), size) for event in parser.push(stream[start : start + size])]
    assert events == [{b"event": b"put", b"data": b"{}"}, {b"event": b"synced", b"id": b"a:b"}]
