from concurrent.futures import ThreadPoolExecutor

from support.styles import PATIENCE, PATIENT

from akka_kv import Kv, RefusedError


def test_a_listing_asks_for_large_pages_and_takes_the_size_of_a_node_that_refuses_them(server):
    with Kv(server.url, **PATIENT) as kv, ThreadPoolExecutor() as pool:
        call = pool.submit(list, kv.keys("p"))
        first = server.next()
        assert "&limit=1000&" in first.path
        first.refuse(400, "bad-parameter")
        for page in ({"entries": [{"key": "p1"}], "next": "p1"}, {"entries": [{"key": "p2"}]}):
            request = server.next()
            assert "limit" not in request.path
            request.answer(200, page)
        assert call.result(PATIENCE) == ["p1", "p2"]


def test_a_page_size_that_the_caller_has_chosen_is_not_replaced(server):
    with Kv(server.url, **PATIENT) as kv, ThreadPoolExecutor() as pool:
        call = pool.submit(list, kv.keys("p", page_size=1000))
        server.next().refuse(400, "bad-parameter")
        assert isinstance(call.exception(PATIENCE), RefusedError)
