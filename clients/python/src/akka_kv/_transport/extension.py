import math
from collections.abc import Callable
from dataclasses import dataclass


@dataclass(slots=True, eq=False)
class Extension:
    """More time for an attempt on a slow link, by the rules of docs/design/clients.md.

    Attributes:
        alive_at: Gives the node's last sign of life.
        silence: The attempt's time, counted from its start or from its last progress.
        call_deadline: As it was at `sent_at`.
        is_deadline_fixed: The wait behind uploads does not move the call's deadline, and so is only progress.
        follows_answer: The parts of the answer are progress.
        probe_if_overfull: For an upload. If it overfills its node's window, this probes the node and returns True.
        call: What holds the attempt's places in the node's queues.
        waited: The time until the last confirmation of an upload that was sent before the attempt.
        progress_at: The runtime sets it when a part of a successful answer's body arrives.
    """

    alive_at: Callable[[], float]
    sent_at: float
    silence: float
    call_deadline: float
    is_deadline_fixed: bool = False
    follows_answer: bool = True
    probe_if_overfull: Callable[[], bool] | None = None
    call: object = None
    waited: float = 0.0
    progress_at: float = -math.inf
    _has_probed: bool = False

    @property
    def limit(self) -> float:
        """The call's deadline, which does not count the time behind uploads."""
        return self.call_deadline if self.is_deadline_fixed else self.call_deadline + self.waited

    def prolong(self, deadline: float, now: float) -> float:
        """The runtime calls it at each `next_look`, with the deadline that it has last returned."""
        # Progress leaves time for one more attempt, in case only this node is slow.
        spare = self.limit - self.silence
        if self.waited:
            end = self.sent_at + self.waited + self.silence
            deadline = max(deadline, min(end, spare if self.is_deadline_fixed else self.limit))
        if self.follows_answer:
            deadline = max(deadline, min(self.progress_at + self.silence, spare))
        if self._has_probed:
            deadline = max(deadline, min(self.alive_at() + self.silence, self.limit))
        if self.probe_if_overfull:
            self._has_probed = deadline - self.silence / 2 <= now < deadline and self.probe_if_overfull()
        return deadline

    def next_look(self, deadline: float, now: float) -> float:
        """A probe leaves halfway, so that the wait for it gives a hung node no more time."""
        halfway = deadline - self.silence / 2
        return halfway if self.probe_if_overfull and halfway > now else deadline
