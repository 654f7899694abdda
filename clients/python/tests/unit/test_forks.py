import os

import pytest
from support.programs import output_of

pytestmark = pytest.mark.skipif(not hasattr(os, "fork"), reason="this system has no fork")


def test_a_fork_during_a_connect_leaves_the_request_to_the_parent(server):
    source = """
        import os, sys, warnings
        from akka_kv import Kv, RefusedError
        from akka_kv._runners import threads
        warnings.simplefilter("ignore", DeprecationWarning)  # Of a fork beside threads.
        connect = threads._connect

        # Under gevent, the greenlet that waits here goes on in both processes.
        def connect_and_fork(*arguments):
            sock = connect(*arguments)
            if os.fork():
                os.wait()
            return sock

        threads._connect = connect_and_fork
        try:
            print(Kv(sys.argv[1], timeout=60, attempt_timeout=60).add("k"))
        except RefusedError as error:
            print(error)
    """
    server.script = lambda exchange: exchange.answer(200, b"1")

    output = output_of(source, server.url)

    assert server.seen == ["PATCH"]
    assert output == ["The call began before a fork, and stays with the parent.", "1"]


def test_a_second_fork_spares_a_file_that_has_the_descriptor_of_an_inherited_connection(server):
    source = """
        import os, sys, tempfile, warnings
        from akka_kv import Kv
        from akka_kv._runners import endpoint
        warnings.simplefilter("ignore", DeprecationWarning)  # Of a fork beside threads.
        with Kv(sys.argv[1], timeout=60, attempt_timeout=60) as kv, tempfile.TemporaryFile() as file:
            kv.get("k")
            [descriptor] = [each().fileno() for each in endpoint._sockets]
            if not os.fork():
                os.dup2(file.fileno(), descriptor)
                if not os.fork():
                    print(os.path.sameopenfile(file.fileno(), descriptor))
                    os._exit(0)
                os.wait()
                os._exit(0)
            os.wait()
    """
    server.script = lambda exchange: exchange.answer()

    assert output_of(source, server.url) == ["True"]
