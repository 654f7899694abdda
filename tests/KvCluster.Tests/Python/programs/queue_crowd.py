"""Runs a producer and eight workers with the class in docs/use/queue.md, which is in the module `recipe`.

It repeats each line of its input once further jobs have run. When its input ends, it empties the queue, and checks what
became of each job. With the argument `hang`, it is instead one worker that claims a job and never finishes it.
"""

import itertools
import sys
import time
from collections import Counter
from concurrent.futures import ThreadPoolExecutor
from threading import Event

import recipe

from akka_kv import Add, Kv, OutcomeUnknownError

WORKERS = 8
BACKLOG = 150
RUNS_PER_STEP = 100
ORPHAN = 0

recipe.CLAIM_TIME = 2
recipe.MAX_PAUSE = 1
# On a busy machine, such short claims lapse often.
recipe.MAX_ATTEMPTS = 1000

added = {ORPHAN}
runs = []
deleted = []
enough, stop = Event(), Event()


class RecordingKv(Kv):
    def delete(self, key, **condition):
        super().delete(key, **condition)
        deleted.append(key)


kv = RecordingKv(timeout=60, attempt_timeout=30)
queue = recipe.Queue(kv, "crowd")


def hang(job):
    print("holding", job.payload)
    stop.wait()


def handle(job):
    """Jobs with even numbers have their effect in the ring."""
    runs.append(job.payload)
    return None if job.payload % 2 else [Add(f"effects/{job.payload}")]


def wait_until(condition):
    while not condition():
        time.sleep(0.02)


def produce():
    for number in itertools.takewhile(lambda _: not enough.is_set(), itertools.count(ORPHAN + 1)):
        wait_until(lambda: len(added) < len(runs) + BACKLOG)
        try:
            queue.add(number)
            added.add(number)
        except OutcomeUnknownError:
            print(f"job {number} may have been added")


def check():
    effects = {int(entry.key.removeprefix("effects/")): entry.text() for entry in kv.list("effects/")}
    wrong = {
        "never run": added - set(runs),
        "without their effect": {number for number in added if number % 2 == 0} - effects.keys(),
        "with a repeated effect": [number for number, count in effects.items() if count != "1"],
        "finished twice": [key for key, count in Counter(deleted).items() if count > 1],
        "failed": list(kv.keys(queue.failed)),
    }
    assert not any(wrong.values()), wrong
    print(f"checked {len(added)} jobs, which ran {len(runs)} times")


def main():
    with ThreadPoolExecutor(WORKERS + 1) as pool:
        producer = pool.submit(produce)
        workers = [pool.submit(queue.work, handle, stop) for _ in range(WORKERS)]
        for line in sys.stdin:
            wait_until(lambda goal=len(runs) + RUNS_PER_STEP: len(runs) >= goal)  # noqa: B008
            print(line, end="")
        enough.set()
        producer.result()
        wait_until(lambda: not any(kv.keys(queue.jobs)))
        stop.set()
    for worker in workers:
        worker.result()
    check()


if sys.argv[1:] == ["hang"]:
    queue.add(ORPHAN)
    queue.work(hang, stop)
else:
    main()
