import json

from support.styles import PATIENCE

from akka_kv import Delete, Get, RefusedError

from .server import problem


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


def test_a_get_that_found_the_answer_full_is_repeated(connect, server, begin):
    call = begin(connect(server.url).batch, [Get("a"), Get("b")])
    full = {"status": 413, "problem": problem(413, "results-too-large")}
    server.next("POST").answer(200, {"results": [{"status": 404}, full]})
    repeat = server.next("POST")
    assert keys_of(repeat) == ["b"]
    repeat.answer(200, {"results": [{"status": 404}]})
    assert all(result.ok for result in call.result(PATIENCE))


def test_a_deletion_that_ends_early_does_not_claim_that_nothing_was_applied(connect, server, begin):
    call = begin(connect(server.url).delete_prefix, "p/")
    server.next("DELETE").answer(200, {"deleted": 3, "next": "p/c"})
    second = server.next("DELETE")
    assert second.path.endswith("after=p/c")
    second.refuse(403, "forbidden")
    error = call.exception(PATIENCE)
    assert (error.outcome, "after 3 keys" in str(error)) == ("unknown", True)
