"""Tests of the class in docs/use/queue.md, which is in the module `recipe`. They use a ring and a fake clock."""

import math
import random
import time
import uuid
from collections import Counter
from types import SimpleNamespace

import pytest
import recipe

from akka_kv import Add, ConflictError, Kv, OutcomeUnknownError, Put


class FaultyKv(Kv):
    """The write with the number `fails_at` has an unknown outcome: it is applied, or lost, or left in `late`."""

    writes = 0
    fails_at = None
    fault = None
    late = None

    def put(self, *args, **options):
        return self._write(lambda: Kv.put(self, *args, **options))

    def delete(self, *args, **options):
        return self._write(lambda: Kv.delete(self, *args, **options))

    def transact(self, *args):
        return self._write(lambda: Kv.transact(self, *args))

    def fail(self, number, fault):
        self.writes, self.fails_at, self.fault = 0, number, fault

    def _write(self, send):
        self.writes += 1
        if self.writes != self.fails_at:
            return send()
        if self.fault == "applied":
            send()
        self.late = send
        raise OutcomeUnknownError("The answer was lost.")


class UntilEmpty:
    """Stands for a worker's `Event`. A pause only moves the clock, by two seconds or more to save listings."""

    def __init__(self, queue, clock):
        self._queue = queue
        self._clock = clock

    def is_set(self):
        return not any(self._queue.kv.keys(self._queue.jobs))

    def wait(self, seconds):
        self._clock.now += max(seconds, 2)
        assert self._clock.now < 1000, "the queue does not become empty"


@pytest.fixture
def clock(monkeypatch):
    clock = SimpleNamespace(now=0, monotonic=lambda: clock.now, time_ns=time.time_ns)
    monkeypatch.setattr(recipe, "time", clock)
    monkeypatch.setattr(recipe, "random", random.Random(1))
    return clock


@pytest.fixture
def kv():
    with FaultyKv(timeout=60, attempt_timeout=30) as kv:
        yield kv


@pytest.fixture
def queue(kv, clock):
    return recipe.Queue(kv, uuid.uuid4().hex)


@pytest.fixture
def drain(queue, clock):
    return lambda handle: queue.work(handle, UntilEmpty(queue, clock))


@pytest.fixture
def total(queue):
    return f"{queue.jobs.removesuffix('jobs/')}total"


def only_job(queue):
    [job], _ = queue.find_due({})
    return job


def failed(queue):
    return [entry.json() for entry in queue.kv.list(queue.failed)]


def die(job):
    raise SystemExit


def fail(job):
    raise ValueError("no such address")


def test_a_stale_listing_claims_neither_a_claimed_job_nor_a_finished_one(queue):
    queue.add("a")
    first, second, third = only_job(queue), only_job(queue), only_job(queue)

    def meet_rival(job):
        with pytest.raises(ConflictError):
            queue.attempt(second, die)

    queue.attempt(first, meet_rival)
    with pytest.raises(ConflictError):
        queue.attempt(third, die)
    assert not any(queue.kv.keys(queue.jobs))


def test_the_job_of_a_dead_worker_runs_again_once_its_claim_has_lapsed(queue, clock, drain):
    queue.add("a")
    with pytest.raises(SystemExit):
        drain(die)
    [claimed] = queue.kv.list(queue.jobs)
    wait, runs = claimed.json()["wait"], []

    drain(lambda job: runs.append((job.payload, job.attempts, clock.now)))

    assert recipe.CLAIM_TIME <= wait <= 2 * recipe.CLAIM_TIME
    assert runs == [("a", 2, 2 * math.ceil(wait / 2))]


def test_jobs_that_die_together_are_due_again_at_different_times(queue):
    for payload in range(3):
        queue.add(payload)
    for job in queue.find_due({})[0]:
        with pytest.raises(SystemExit):
            queue.attempt(job, die)

    assert len({entry.json()["wait"] for entry in queue.kv.list(queue.jobs)}) == 3


def test_a_renewal_starts_the_claim_anew(queue, clock):
    queue.add("a")

    def take_long(job):
        first_seen = {}
        for _ in range(3):
            due, first_seen = queue.find_due(first_seen)
            assert (due, len(first_seen)) == ([], 1)
            clock.now += recipe.CLAIM_TIME
            queue.claim(job)

    queue.attempt(only_job(queue), take_long)

    assert not any(queue.kv.keys(queue.jobs))


@pytest.mark.parametrize("ending", ["finishes", "writes", "fails", "renews"])
def test_a_slow_worker_cannot_touch_a_job_that_another_has_claimed(queue, kv, drain, total, ending):
    queue.add("a")
    claims = []

    def be_overtaken(job):
        with pytest.raises(SystemExit):
            drain(die)
        claims.append(kv.get(job.key))
        if ending == "fails":
            fail(job)
        if ending == "renews":
            queue.claim(job)
        return [Add(total)] if ending == "writes" else None

    with pytest.raises(ConflictError):
        queue.attempt(only_job(queue), be_overtaken)

    assert list(kv.list(queue.jobs)) == claims
    assert kv.get(total) is None


def test_a_job_that_always_fails_is_retried_with_growing_pauses_and_then_set_aside(queue, clock, drain):
    queue.add("bad")
    queue.add("good")
    times = {"bad": [], "good": []}

    def handle(job):
        times[job.payload].append(clock.now)
        if job.payload == "bad":
            fail(job)

    drain(handle)

    assert times == {"bad": [0, 2, 6, 14, 30], "good": [0]}
    assert failed(queue) == [{"payload": "bad", "error": "ValueError('no such address')"}]


def test_a_job_that_kills_its_workers_is_set_aside(queue, drain, monkeypatch):
    monkeypatch.setattr(recipe, "CLAIM_TIME", 1)
    queue.add("poison")
    for _ in range(recipe.MAX_ATTEMPTS):
        with pytest.raises(SystemExit):
            drain(die)

    drain(die)

    assert failed(queue) == [{"payload": "poison", "error": None}]


def test_a_handler_that_changes_its_payload_does_not_spoil_the_next_attempt(queue, drain):
    queue.add(["first", "last"])
    taken = []

    def handle(job):
        taken.append(job.payload.pop())
        if job.attempts == 1:
            fail(job)

    drain(handle)

    assert taken == ["last", "last"]


def test_a_job_whose_writes_are_refused_is_retried(queue, kv, drain, total):
    queue.add("a")

    drain(lambda job: [Add(total, -1, min=0) if job.attempts == 1 else Add(total, job.attempts)])

    assert kv.get(total).text() == "2"


@pytest.mark.parametrize("value", [b"", b"\xff", b"[]", b'{"payload":1}', b'{"payload":1,"attempts":0,"wait":"x"}'])
def test_a_malformed_job_is_set_aside_with_its_text(queue, kv, drain, value):
    kv.put(f"{queue.jobs}0", value)

    drain(die)

    [copy] = failed(queue)
    assert copy["payload"] == value.decode(errors="backslashreplace")
    assert copy["error"].startswith("Not a job: ")


def test_pages_of_waiting_jobs_hide_no_due_job(queue, kv):
    waiting = '{"payload":0,"attempts":1,"wait":30}'
    assert all(result.ok for result in kv.batch(Put(f"{queue.jobs}0-{number}", waiting) for number in range(300)))
    queue.add("due")

    assert only_job(queue).payload == "due"


def test_workers_start_at_different_jobs_near_the_head(queue, kv, drain, monkeypatch):
    recipe.random.seed(1)
    jobs = [queue.new_job(number) for number in range(3 * recipe.CHOICE)]
    assert all(result.ok for result in kv.batch(jobs))
    starts = Counter()
    monkeypatch.setattr(queue, "attempt", lambda job, handle: die(starts.update([job.key])))

    for _ in range(8):
        with pytest.raises(SystemExit):
            drain(None)

    assert len(starts) >= 6
    assert starts.keys() <= set(sorted(job.key for job in jobs)[: recipe.CHOICE])


@pytest.mark.parametrize(
    ("write", "fault", "attempts"),
    [(1, "applied", [2]), (1, "lost", [1]), (2, "applied", [1]), (2, "lost", [1, 2])],
    ids=["claim applied", "claim lost", "finish applied", "finish lost"],
)
@pytest.mark.parametrize("has_writes", [False, True])
def test_after_an_unknown_outcome_a_job_is_finished_once(queue, kv, drain, total, write, fault, attempts, has_writes):
    queue.add("a")
    kv.fail(write, fault)
    runs = []

    def handle(job):
        runs.append(job.attempts)
        return [Add(total)] if has_writes else None

    drain(handle)

    # The write in doubt arrives, or arrives again, when all is over.
    with pytest.raises(ConflictError):
        kv.late()
    assert runs == attempts
    assert kv.add(total, 0) == int(has_writes)


@pytest.mark.parametrize("fault", ["applied", "lost"])
@pytest.mark.parametrize("write", [2, 3, 4, 5], ids=["release", "last claim", "copy", "delete"])
def test_after_an_unknown_outcome_a_failing_job_is_set_aside_once(queue, kv, drain, monkeypatch, write, fault):
    monkeypatch.setattr(recipe, "MAX_ATTEMPTS", 1)
    monkeypatch.setattr(recipe, "CLAIM_TIME", 1)
    queue.add("bad")
    kv.fail(write, fault)

    drain(fail)

    assert kv.late
    assert [copy["payload"] for copy in failed(queue)] == ["bad"]


def test_a_receipt_keeps_a_finished_job_from_being_added_again(queue, kv, drain, total):
    def order():
        kv.transact([queue.new_job("a"), Put(f"{total}-receipt", "", if_exists=False)])

    kv.fail(1, "applied")
    with pytest.raises(OutcomeUnknownError):
        order()
    drain(lambda job: [Add(total)])

    with pytest.raises(ConflictError):
        order()
    assert kv.get(total).text() == "1"
    assert not any(kv.keys(queue.jobs))
