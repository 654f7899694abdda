"""Writes that a hung node cannot start late. docs/design/clients.md has the argument."""

from collections.abc import Sequence
from time import monotonic, sleep

from akka_kv import DELETE, ConflictError, Delete, Entry, Kv, KvError, OutcomeUnknownError, Put, Result
from akka_kv._calls.update import Deletion


def write_once(client: Kv, operation: Put) -> bool:
    """Returns whether the operation's condition was true. It goes in a batch, since only a batch has a deadline."""
    return _succeeded(client.batch([operation]))


def write_with_repeat(client: Kv, operations: Sequence[Put | Delete]) -> None:
    """Repeats what has an unknown outcome, once its first attempt can no longer get a version.

    The keys must differ. No operation may have a condition, since the repeat could fail on its own first attempt.
    """
    results = client.batch(operations)
    deadlines = {
        index: result.error.not_after
        for index, result in enumerate(results)
        if isinstance(result.error, OutcomeUnknownError) and result.error.not_after is not None
    }
    if deadlines:
        sleep(max(max(deadlines.values()) - monotonic(), 0))
        for index, repeat in zip(deadlines, client.batch([operations[index] for index in deadlines]), strict=True):
            # If the repeat was not applied, the first error stands: that attempt may have applied.
            if not _has_failed(repeat) or isinstance(repeat.error, OutcomeUnknownError):
                results[index] = repeat
    _succeeded(results)


def delete_once(client: Kv, key: str) -> bool:
    """Returns whether the call is known to have removed a value. It never tries another version after a doubt."""
    found: Entry | None = None

    def remove(entry: Entry | None) -> Deletion:
        nonlocal found
        found = entry
        return DELETE

    try:
        client.update(key, remove)
    except OutcomeUnknownError as doubt:
        try:
            remaining = client.get(key)
        except KvError as error:
            raise doubt from error
        # Another version may be a new value that must stay, or the old one after a touch or an incr.
        if remaining is not None:
            raise
        return False
    return found is not None


def _has_failed(result: Result) -> bool:
    return not result.ok and not isinstance(result.error, ConflictError)


def _succeeded(results: list[Result]) -> bool:
    errors = [result.error for result in results if result.error and _has_failed(result)]
    if errors:
        raise next((error for error in errors if error.outcome == "unknown"), errors[0])
    return all(result.ok for result in results)
