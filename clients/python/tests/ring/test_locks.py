import re
import threading
from concurrent.futures import ThreadPoolExecutor

import pytest
from support.styles import PATIENCE, eventually

from akka_kv import ConflictError, LockLostError, Put

LONG = 3600


def test_holders_take_turns_with_rising_tokens(kv, key):
    log = []

    def work(_):
        with kv.lock(key, ttl=LONG) as lock:
            log.append(lock.fencing_token)
            kv.transact([lock.fence, Put(f"{key}work", "done")])
            log.append(lock.fencing_token)

    with ThreadPoolExecutor(3) as threads:
        list(threads.map(work, range(6)))
    assert (log, len(set(log))) == (sorted(log), 6)
    assert kv.get(key) is None


def test_a_taken_lock_is_not_acquired(kv, key):
    with kv.lock(key, ttl=LONG, owner="ada") as held:
        assert re.fullmatch("ada [0-9a-f]{32}", kv.get(key).text())
        assert not kv.lock(key).acquire(blocking=False)
        with pytest.raises(ConflictError, match="still taken"), kv.lock(key, blocking_timeout=0.05):
            pytest.fail("two holders")
        with pytest.raises(RuntimeError, match="not yet released"):
            held.acquire()
        assert not held.wait_lost(0)
    assert not held.is_held


def test_the_fence_survives_renewals_but_not_the_release(kv, key):
    lock = kv.lock(key, ttl=LONG, renew_interval=0.05)
    with lock:
        fence = lock.fence
        eventually(lambda: int(kv.get(key).version, 16) > lock.fencing_token)
        kv.transact([fence])
    with lock, pytest.raises(ConflictError):
        kv.transact([fence])


def test_a_loss_is_raised_at_the_end_of_the_block(kv, key):
    is_told = threading.Event()

    def work():
        with kv.lock(key, ttl=LONG, renew_interval=0.05, on_lost=is_told.set):
            kv.delete(key)
            assert is_told.wait(PATIENCE)

    with pytest.raises(LockLostError, match="changed, deleted"):
        work()


def test_a_closed_client_loses_its_lock_but_can_release_it(connect, kv, key):
    closing = connect()
    lock = closing.lock(key, ttl=LONG)
    lock.acquire()
    closing.close()
    assert (lock.is_held, kv.get(key) is None) == (False, False)
    lock.release()
    assert kv.get(key) is None


def test_a_contender_gives_way_to_the_next_in_line(kv, key):
    kv.put(f"{key}~next-in-line", "bob 0011223344556677 waits since 1a1fc30134807e32", ttl=LONG)
    assert not kv.lock(key).acquire(blocking=False)


def test_a_contender_that_is_passed_over_gets_in_line(kv, key):
    def pass_over():
        kv.add(key)
        return kv.get(f"{key}~next-in-line")

    kv.add(key)
    lock = kv.lock(key, ttl=LONG, owner="ada")
    with ThreadPoolExecutor(1) as threads:
        acquiring = threads.submit(lock.acquire, timeout=PATIENCE)
        note = eventually(pass_over)
        kv.delete(key)
        assert acquiring.result()
    lock.release()
    assert re.fullmatch("ada [0-9a-f]{16} waits since [0-9a-f]{16}", note.text())


def test_the_longest_key_can_be_a_lock(kv, key):
    with kv.lock(key.ljust(1024, "x"), ttl=LONG) as lock:
        assert lock.is_held
