"""What the tests of a key's queues share."""


def be_down(exchange):
    """No call has time for the pause, so it fails at once."""
    body = {"type": "urn:akka-kv:problem:not-enough-replicas", "status": 504, "outcome": "not-applied"}
    exchange.answer(504, body, {"Retry-After": 3600})


def count_of(queues):
    with queues.mutex:
        return sum(len(line.places) for line in queues.lines.values())


def let_a_timeout_pass(queues):
    for line in queues.lines.values():
        for place in line.places:
            place._joined_at -= queues.timeout
