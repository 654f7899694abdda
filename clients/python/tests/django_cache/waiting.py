import time

from akka_kv import UnavailableError


def eventually(condition):
    """Polls for up to a minute. A client that still takes the ring for down counts as a false condition."""
    deadline = time.monotonic() + 60
    while True:
        try:
            if condition():
                return
        except UnavailableError:
            if time.monotonic() > deadline:
                raise
        assert time.monotonic() < deadline, "the condition did not come to hold"
        time.sleep(0.02)
