import os

import pytest
from support.programs import output_of

pytestmark = pytest.mark.skipif(not hasattr(os, "fork"), reason="this system has no fork")


def test_a_fork_during_a_connect_leaves_the_request_to_the_parent(server):
    source = """
        import os, sys, warnings
        from akka_kv import Kv, RefusedError
        from akka_kv._runners.threads import _Endpoint
        warnings.simplefilter("ignore", DeprecationWarning)  # Of a fork beside threads.
        connect = _Endpoint.connect

        # Under gevent, the greenlet that waits here goes on in both processes.
        def connect_and_fork(endpoint, ticket):
            sock = connect(endpoint, ticket)
            if os.fork():
                os.wait()
            return sock

        _Endpoint.connect = connect_and_fork
        try:
            print(Kv(sys.argv[1], timeout=60, attempt_timeout=60).add("k"))
        except RefusedError as error:
            print(error)
    """
    server.script = lambda exchange: exchange.answer(200, b"1")

    output = output_of(source, server.url)

    assert server.seen == ["PATCH"]
    assert output == ["The call began before a fork, and stays with the parent.", "1"]
