import re
from concurrent.futures import ThreadPoolExecutor

from support.styles import PATIENCE, PATIENT

from akka_kv import Kv, RefusedError


def test_each_page_has_what_would_arrive_in_half_an_attempt_and_no_fewer_than_the_first(server, monkeypatch):
    now, limits = 0, []
    monkeypatch.setattr("akka_kv._calls.listing.monotonic", lambda: now)
    with Kv(server.url, timeout=600, attempt_timeout=600) as kv, ThreadPoolExecutor() as pool:
        call = pool.submit(list, kv.keys())
        for count, took, after in [(100, 400, "a"), (100, 120, "b"), (250, 0, "c"), (1000, 500, "d"), (1, 1, None)]:
            request = server.next()
            limits.append("".join(re.findall(r"limit=(\d+)", request.path)))
            now += took
            request.answer(200, {"entries": [{"key": "k"}] * count, "next": after})
        assert len(call.result(PATIENCE)) == 1451
    assert limits == ["", "", "250", "1000", "600"]


def test_pages_stay_small_once_a_large_one_has_failed(server, monkeypatch):
    monkeypatch.setattr("akka_kv._calls.listing.monotonic", lambda: 0)
    with Kv(server.url, **PATIENT) as kv, ThreadPoolExecutor() as pool:
        call = pool.submit(list, kv.keys())
        are_large = []
        for key in ("a", "b", None, "c", "d"):
            request = server.next()
            are_large.append("&limit=1000&" in request.path)
            if key:
                request.answer(200, {"entries": [{"key": key}], "next": None if key == "d" else key})
            else:
                request.refuse(400, "bad-parameter")
        assert call.result(PATIENCE) == list("abcd")
        assert are_large == [False, True, True, False, False]


def test_a_page_size_that_the_caller_has_chosen_is_not_replaced(server):
    with Kv(server.url, **PATIENT) as kv, ThreadPoolExecutor() as pool:
        call = pool.submit(list, kv.keys("p", page_size=1000))
        server.next().answer(200, {"entries": [], "next": "a"})
        server.next().refuse(400, "bad-parameter")
        assert isinstance(call.exception(PATIENCE), RefusedError)
