import math
import pickle
from datetime import timedelta

import pytest

from akka_kv import Add, Check, ConflictError, Get, Kv, Put
from akka_kv._arguments import encode_ttl
from akka_kv._settings import resolve_urls
from akka_kv._transport.request import error_of

from .server import VERSION, problem

CALLS = [
    (lambda kv: kv.get(b"k"), TypeError, "key must be a str, not bytes"),
    (lambda kv: kv.get(""), ValueError, "has 0 bytes"),
    (lambda kv: kv.get("\ud800"), ValueError, "lone surrogate"),
    (lambda kv: kv.put("k", 5), TypeError, "bytes or a str, not int"),
    (lambda kv: kv.put("k", "\ud800"), ValueError, "lone surrogate"),
    (lambda kv: kv.put("k", "v", ttl=0), ValueError, "positive"),
    (lambda kv: kv.put("k", "v", ttl=timedelta(seconds=-1)), ValueError, "positive"),
    (lambda kv: kv.put("k", "v", ttl=math.nan), ValueError, "positive"),
    (lambda kv: kv.put("k", "v", ttl=math.inf), ValueError, "finite"),
    (lambda kv: kv.put("k", "v", ttl=True), TypeError, "not bool"),
    (lambda kv: kv.put("k", "v", if_version=None), TypeError, "if_exists=False"),
    (lambda kv: kv.put("k", "v", if_version="*"), ValueError, "16 hexadecimal"),
    (lambda kv: kv.put("k", "v", if_exists=0), TypeError, "True or False"),
    (lambda kv: kv.delete("k", if_version=VERSION, if_exists=True), ValueError, "one condition"),
    (lambda kv: kv.put_json("k", math.nan), ValueError, "JSON"),
    (lambda kv: kv.add("k", True), TypeError, "an int, not bool"),
    (lambda kv: kv.add("k", max=2**63), ValueError, "max is"),
    (lambda kv: kv.update("k", "v"), TypeError, "callable"),
    (lambda kv: kv.update("k", str, ttl=-1), ValueError, "positive"),
    (lambda kv: kv.batch([Get("k"), Get("é" * 513)]), ValueError, "1026 bytes"),
    (lambda kv: kv.batch([Add("k"), "k"]), TypeError, "Operation 1"),
    (lambda kv: kv.batch([Add("k"), Put("l", "v", if_value="u")]), ValueError, "Only a transaction"),
    (lambda kv: kv.batch([Get("k", if_exists=True)]), ValueError, "Only a transaction"),
    (lambda kv: kv.transact([Check("k")]), ValueError, "needs a condition"),
    (lambda kv: kv.list(page_size=0), ValueError, "page_size"),
    (lambda kv: kv.delete_prefix(""), ValueError, "prefix has 0 bytes"),
    (lambda kv: kv.watch(None), TypeError, "prefix must be a str"),
    (lambda kv: kv.lock("k", ttl=5, renew_interval=4), ValueError, "less than ttl"),
    (lambda kv: kv.lock("k").acquire(False, 1), ValueError, "blocking=False"),
    (lambda kv: kv.lock("k").acquire(timeout=-1), ValueError, "at least 0 s"),
    (lambda kv: kv.lock("k").release(), RuntimeError, "never acquired"),
    (lambda kv: kv.lock("k").fence, RuntimeError, "not acquired"),
]


def test_a_bad_argument_fails_before_anything_is_sent(connect, server):
    server.script = lambda exchange: exchange.refuse(400, "bad-parameter")
    kv = connect(server.url)
    for call, kind, message in CALLS:
        with pytest.raises(kind, match=message):
            call(kv)
    assert server.seen == []


@pytest.mark.parametrize(
    ("options", "message"),
    [
        ({"urls": []}, "No node"),
        ({"urls": "localhost:8080"}, "not the URL"),
        ({"urls": "http://kv:port"}, "not the URL"),
        ({"urls": "http://kv..local"}, "not the URL"),
        ({"urls": "http://ada:secret@kv"}, "no user name"),
        ({"api_key": "secret\n"}, "printable"),
        ({"ca_file": __file__}, "No certificate"),
        ({"timeout": 0}, "timeout is 0"),
    ],
)
def test_a_bad_option_is_named_without_its_secret(options, message):
    with pytest.raises(ValueError, match=message) as raised:
        Kv(**options)
    assert "secret" not in str(raised.value)


def test_urls_are_normalized_and_sorted():
    assert resolve_urls(["http://B:80/, https://[::1]/kv/", "http://b"]) == ["http://b", "https://[::1]/kv"]


@pytest.mark.parametrize(("ttl", "sent"), [(1.1, "1100ms"), (1e-9, "1ms"), (timedelta(days=1), "86400000ms")])
def test_a_ttl_is_rounded_up_to_milliseconds(ttl, sent):
    assert encode_ttl(ttl) == sent


def test_an_error_can_go_to_another_process():
    error = error_of("http://kv", 409, problem(409, "counter-out-of-bounds", counter="7", operation=1))
    copy = pickle.loads(pickle.dumps(error))
    assert (type(copy), str(copy), copy.counter, copy.operation) == (ConflictError, str(error), 7, 1)


def test_a_missing_api_key_names_its_option():
    assert "KV_API_KEY" in str(error_of("http://a", 401, problem(401, "unauthorized")))
