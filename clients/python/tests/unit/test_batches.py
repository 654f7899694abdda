import json
import time

from support.styles import PATIENCE, PATIENT

from akka_kv import Delete, Get, RefusedError, UnavailableError
from akka_kv._transport.ring import Ring

from .server import RING_TIME, VERSION, problem

NOT_APPLIED = problem(504, "not-enough-replicas", outcome="not-applied")
UNCONFIRMED = problem(504, "not-enough-replicas", outcome="unknown")


def keys_of(exchange):
    return [operation["key"] for operation in json.loads(exchange.body)["operations"]]


def test_a_forbidden_operation_fails_alone(connect, server, begin):
    call = begin(connect(server.url).batch, [Delete("mine"), Delete("theirs")])
    server.next("POST").refuse(403, "forbidden", operation=1)
    repeat = server.next("POST")
    assert keys_of(repeat) == ["mine"]
    repeat.answer(200, {"results": [{"status": 202}]})
    mine, theirs = call.result(PATIENCE)
    assert (mine.ok, type(theirs.error), theirs.error.operation) == (True, RefusedError, None)


def test_repeated_keys_share_requests_and_the_operations_of_each_key_keep_their_order(connect, server, begin):
    call = begin(connect(server.url).batch, [kind(key) for key in "abc" for kind in (Delete, Get)])
    for op, status in (("delete", 202), ("get", 404)):
        request = server.next("POST")
        assert [(one["op"], one["key"]) for one in json.loads(request.body)["operations"]] == [(op, k) for k in "abc"]
        request.answer(200, {"results": [{"status": status}] * 3})
    assert [result.key for result in call.result(PATIENCE)] == list("aabbcc")


def test_a_get_that_found_the_answer_full_is_repeated(connect, server, begin):
    call = begin(connect(server.url).batch, [Get("a"), Get("b")])
    full = {"status": 413, "problem": problem(413, "results-too-large")}
    server.next("POST").answer(200, {"results": [{"status": 404}, full]})
    repeat = server.next("POST")
    assert keys_of(repeat) == ["b"]
    repeat.answer(200, {"results": [{"status": 404}]})
    assert all(result.ok for result in call.result(PATIENCE))


def test_a_batch_that_writes_expires_in_the_time_of_the_ring(connect, server, begin):
    kv = connect(server.url)
    begin(kv.batch, [Delete("k")])
    first = server.next("POST")
    assert RING_TIME < int(first.headers["Kv-Not-After"]) <= RING_TIME + PATIENT["timeout"] * 1000
    first.answer(200, {"results": [{"status": 504, "problem": NOT_APPLIED}]}, {"Kv-Time": 1_000_000})
    assert 1_000_000 < int(server.next("POST").headers["Kv-Not-After"]) <= 1_000_000 + PATIENT["timeout"] * 1000


def test_a_batch_is_not_sent_before_the_time_of_the_ring_is_known(connect, server):
    server.script = lambda exchange: exchange.hang_up()
    [result] = connect(server.url, timeout=0.2).batch([Delete("k")])
    assert isinstance(result.error, UnavailableError)


def test_an_unknown_outcome_says_when_the_write_can_no_longer_start(connect, server, begin):
    begun = time.monotonic()
    call = begin(connect(server.url).batch, [Delete("k")])
    server.next("POST").hang_up()
    [result] = call.result(PATIENCE)
    assert begun <= result.error.not_after - PATIENT["timeout"] <= time.monotonic()


def test_a_repeat_that_fails_fast_does_not_shorten_that_time(connect, server, begin, monkeypatch):
    monkeypatch.setattr("akka_kv._transport.schedule.after_failures", lambda count: 0)
    begun = time.monotonic()
    call = begin(connect(server.url).batch, [Delete("k", if_version=VERSION)])
    first = server.next("POST")
    monkeypatch.setattr(Ring, "fails_fast", True)
    first.hang_up()
    repeat = server.next("POST")
    assert int(repeat.headers["Kv-Not-After"]) < int(first.headers["Kv-Not-After"])
    repeat.refuse(403, "forbidden")
    assert call.result(PATIENCE)[0].error.not_after >= begun + PATIENT["timeout"]


def test_a_deletion_that_ends_early_does_not_claim_that_nothing_was_applied(connect, server, begin):
    call = begin(connect(server.url).delete_prefix, "p/")
    server.next("DELETE").answer(200, {"deleted": 3, "next": "p/c"})
    second = server.next("DELETE")
    assert second.path.endswith("after=p/c")
    second.refuse(403, "forbidden")
    error = call.exception(PATIENCE)
    assert (error.outcome, "after 3 keys" in str(error)) == ("unknown", True)


def test_a_deletion_does_not_succeed_while_a_node_may_hold_one_of_its_deletes(connect, server, begin):
    call = begin(connect(server.url).delete_prefix, "p/")
    server.next("DELETE").refuse(504, "partly-deleted", outcome="unknown", deleted=2, unconfirmed=["p/c"])
    server.next("POST").answer(200, {"results": [{"status": 504, "problem": UNCONFIRMED}]})
    server.next("POST").hang_up()
    assert call.exception(PATIENCE).outcome == "unknown"
