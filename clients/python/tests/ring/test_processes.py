import os

import pytest
from support.programs import output_of

needs_fork = pytest.mark.skipif(not hasattr(os, "fork"), reason="this system has no fork")


@needs_fork
def test_a_forked_process_shares_neither_connections_nor_locks_nor_watches(key):
    source = """
        import os, sys, warnings
        from akka_kv import Kv, Synced, Stored
        warnings.simplefilter("ignore", DeprecationWarning)  # Of a fork beside threads.
        key = sys.argv[1]
        with Kv(timeout=60, attempt_timeout=60) as kv, kv.watch(key + "news") as watch:
            assert Synced() in watch
            with kv.lock(key, ttl=3600) as lock:
                child = os.fork()
                name = "parent" if child else "child"
                for count in range(1, 31):
                    assert kv.add(key + name, len(name)) == count * len(name)
                if not child:
                    print("child holds:", lock.is_held)
                    sys.exit()
                assert os.waitpid(child, 0)[1] == 0
                kv.transact([lock.fence])
                kv.put(key + "news", "")
                print("parent holds:", lock.is_held, type(next(watch)).__name__)
    """
    assert output_of(source, key) == ["child holds: False", "parent holds: True Stored"]


@needs_fork
def test_a_reader_that_goes_on_in_a_forked_process_takes_no_event_from_the_parent(key):
    source = """
        import os, sys, warnings
        from akka_kv import Kv, Synced
        from akka_kv._runners import endpoint
        warnings.simplefilter("ignore", DeprecationWarning)  # Of a fork beside threads.
        key = sys.argv[1]
        with Kv(timeout=60, attempt_timeout=60) as kv, kv.watch(key) as watch:
            assert Synced() in watch
            kv.put(key, "news")
            descriptors = [each().fileno() for each in endpoint._sockets if each().fileno() >= 0]
            if not os.fork():
                # As a greenlet would, which is past every check of the process.
                print({os.read(descriptor, 1000) for descriptor in descriptors})
                os._exit(0)
            os.wait()
            print(next(watch).entry.text())
    """
    assert output_of(source, key) == ["{b''}", "news"]


@needs_fork
def test_a_forked_process_can_use_the_asyncio_client_in_its_own_loop(key):
    source = """
        import asyncio, os, sys, warnings
        from akka_kv.asyncio import Kv
        warnings.simplefilter("ignore", DeprecationWarning)  # Of a fork beside threads.
        kv = Kv(timeout=60, attempt_timeout=60)
        loop = asyncio.new_event_loop()
        print(loop.run_until_complete(kv.add(sys.argv[1])))
        if not os.fork():
            print(asyncio.run(kv.add(sys.argv[1])))
            os._exit(0)
        os.wait()
        print(loop.run_until_complete(kv.add(sys.argv[1])))
        loop.run_until_complete(kv.close())
    """
    assert output_of(source, key) == ["1", "2", "3"]


def test_a_process_ends_with_an_open_client_lock_and_watch(key):
    source = """
        import asyncio, atexit, logging, sys, akka_kv, akka_kv.asyncio
        logging.getLogger("akka_kv").disabled = True  # It warns of the lock that ends with its loop.
        key = sys.argv[1]
        patient = {"timeout": 60, "attempt_timeout": 60}
        kv = akka_kv.Kv(**patient)
        watch = kv.watch(key)
        print(kv.lock(key + "a").acquire(), next(watch))
        async def main():
            kv = akka_kv.asyncio.Kv(**patient)
            lock, watch = kv.lock(key + "b"), kv.watch(key)
            print(await lock.acquire(), await anext(watch))
        asyncio.run(main())
        atexit.register(lambda: print(akka_kv.Kv(**patient).add(key)))
    """
    assert output_of(source, key) == ["True Reset()", "True Reset()", "1"]


def test_the_django_cache_works_while_a_test_freezes_the_clock(key):
    source = """
        import sys, freezegun
        from akka_kv.django import KvCache
        cache = KvCache("", {"KEY_PREFIX": sys.argv[1], "OPTIONS": {"timeout": 60, "attempt_timeout": 60}})
        cache.set("k", 0)
        for year in (1970, 2101):
            with freezegun.freeze_time(f"{year}-01-01"):
                cache.set("k", year)
                print(cache.incr("k"))
    """
    assert output_of(source, key) == ["1971", "2102"]
