from concurrent.futures import ThreadPoolExecutor

from support.styles import PATIENCE, PATIENT

from akka_kv import Kv, RefusedError


def test_pages_are_large_after_the_first_until_one_of_them_fails(server):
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
