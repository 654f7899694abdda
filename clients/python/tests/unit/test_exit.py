"""Calls from finalizers, once the interpreter has stopped all other threads."""

import pytest
from support.programs import output_of

PRELUDE = """
import sys, threading, akka_kv
kv = akka_kv.Kv(sys.argv[1:], timeout=600, attempt_timeout=600)
class Finalizer:
    def __init__(self, action):
        self.action = action
    def __del__(self):
        self.action()
"""
PROGRAMS = {
    "a generator that holds a lock": """
def jobs():
    with kv.lock("k", ttl=3600):
        yield
suspended = jobs()
next(suspended)
""",
    "a release": """
lock = kv.lock("k", ttl=3600)
lock.acquire()
finalizer = Finalizer(lock.release)
""",
    "a first call": """
akka_kv.Kv(sys.argv[1:], timeout=600, attempt_timeout=600).put("k", "v")
finalizer = Finalizer(lambda: kv.delete("k"))
""",
    "a call whose mutex a stopped thread holds": """
kv.put("k", "v")
thread = threading.Thread(target=kv._ring().nodes[0].queue._mutex.__enter__)
thread.start()
thread.join()
finalizer = Finalizer(lambda: kv.delete("k"))
""",
}


@pytest.mark.parametrize("name", PROGRAMS)
def test_a_process_cleans_up_and_ends(server, name):
    entries = server.keep_entries()
    assert output_of(PRELUDE + PROGRAMS[name], server.url) == []
    assert (server.seen[-1], entries) == ("DELETE", {})
