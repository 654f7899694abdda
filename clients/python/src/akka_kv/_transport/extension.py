import math
from dataclasses import dataclass


@dataclass(slots=True, eq=False)
class Extension:
    """More time for an attempt on a slow link, by the rules of docs/design/clients.md.

    Attributes:
        silence: The attempt's time, counted from its start or from its last progress.
        call_deadline: As it was at `sent_at`.
        is_deadline_fixed: The wait behind uploads does not move the call's deadline, and so is only progress.
        follows_answer: The parts of the answer are progress.
        call: What holds the attempt's places in the node's queues.
        waited: The time until the last confirmation of an upload that was sent before the attempt.
        progress_at: The runtime sets it when a part of a successful answer's body arrives.
    """

    sent_at: float
    silence: float
    call_deadline: float
    is_deadline_fixed: bool = False
    follows_answer: bool = True
    call: object = None
    waited: float = 0.0
    progress_at: float = -math.inf

    @property
    def limit(self) -> float:
        """The call's deadline, which does not count the time behind uploads."""
        return self.call_deadline if self.is_deadline_fixed else self.call_deadline + self.waited

    def prolong(self, deadline: float) -> float:
        """The runtime calls it before it gives up, with the deadline that it has last returned."""
        # Progress leaves time for one more attempt, in case only this node is slow.
        spare = self.limit - self.silence
        if self.waited:
            end = self.sent_at + self.waited + self.silence
            deadline = max(deadline, min(end, spare if self.is_deadline_fixed else self.limit))
        if self.follows_answer:
            deadline = max(deadline, min(self.progress_at + self.silence, spare))
        return deadline
