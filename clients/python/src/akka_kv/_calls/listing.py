"""Listing and deleting a prefix, page by page."""

import json
from collections.abc import Callable
from typing import Any, Generic, TypeVar
from urllib.parse import quote, quote_from_bytes

from .._arguments import check_integer, encode_key
from .._clock import monotonic
from .._entry import Entry, decode_entry
from .._errors import KvError, OutcomeUnknownError, UnavailableError, restate
from .._operations import Delete
from .._transport.call import Options, send
from .._transport.request import PartlyDeletedError, Request
from .._transport.ring import Ring
from .._transport.runtime import Answer, Signal
from .batch import batch

T = TypeVar("T")

# An unconfirmed delete is repeated here, since the call may delete whatever is written while it runs.
_MAX_DELETE_ATTEMPTS = 4
# A node's own page size, and the most that it allows, by default.
_SMALL_PAGE = 100
_LARGEST_PAGE = 1000


class Pages(Generic[T]):
    """A page may be empty. Only a missing `next` marks the last one."""

    def __init__(self, ring: Ring, method: str, query: str, after: str, decode: Callable[[Any], T]) -> None:
        self.has_more = True
        self._ring = ring
        self._method = method
        self._query = query
        self._after = after
        self._decode = decode
        self._preferred_url: str | None = None
        self._leaving: Signal | None = None

    async def next(self) -> T:
        ring = self._ring
        ring.check_process()
        target = f"/v0/keys?{self._query}&after={quote(self._after)}"
        request = Request(self._method, target, "read" if self._method == "GET" else "write", self._read)
        request.expires = request.effect != "read"
        # To delete a page, a node first lists it.
        timeout = None if request.effect == "read" else 2 * ring.settings.attempt_timeout
        page, after = await send(ring, request, Options(attempt_timeout=timeout, preferred_url=self._preferred_url))
        self._leaving = self._leaving or ring.identity.leaving
        if self._leaving.is_set:
            message = "The client has moved to another ring between two pages. Start again."
            raise (UnavailableError if request.effect == "read" else OutcomeUnknownError)(message, code="other-ring")
        self.has_more = after is not None
        self._after = after or ""
        return page

    def _read(self, answer: Answer) -> tuple[T, str | None]:
        # A node that has left a slow one out remembers that, whereas each other node would first wait for the slow one.
        self._preferred_url = answer.url if "Kv-Left-Out" in answer.headers else None
        page = json.loads(answer.body)
        return self._decode(page), page.get("next")


class _GrowingPages(Pages[list[T]]):
    """Each page sets the size of the next. The first is small, since a node reserves room for all that is asked.

    The pages stay small once a larger one has failed, as at a node with a lower maximum.
    """

    def __init__(self, ring: Ring, query: str, after: str, decode: Callable[[Any], list[T]]) -> None:
        super().__init__(ring, "GET", query, after, decode)
        self._small = query
        self._grows = True

    async def next(self) -> list[T]:
        asked_at = monotonic()
        try:
            page = await super().next()
        except KvError:
            if self._query == self._small:
                raise
        else:
            if self._grows:
                self._query = self._query_after(len(page), monotonic() - asked_at)
            return page
        self._query, self._grows = self._small, False
        return await super().next()

    def _query_after(self, count: int, took: float) -> str:
        """Asks for as many entries as would arrive in half an attempt, if that is more than the node's own.

        The time may be mere distance, so with a smaller share, the pages of a distant client would never grow.
        """
        settings = self._ring.settings
        fitting = int(count * min(settings.attempt_timeout, settings.timeout) / 2 / max(took, 0.001))
        return f"{self._small}&limit={min(fitting, _LARGEST_PAGE)}" if fitting > _SMALL_PAGE else self._small


def entries(ring: Ring, prefix: str, after: str, page_size: int | None) -> Pages[list[Entry]]:
    return _listing(ring, f"{_query(prefix)}&values=1", after, page_size, decode_entry)


def keys(ring: Ring, prefix: str, after: str, page_size: int | None) -> Pages[list[str]]:
    return _listing(ring, _query(prefix), after, page_size, lambda wire: str(wire["key"]))


def _listing(ring: Ring, query: str, after: str, page_size: int | None, decode: Callable[[Any], T]) -> Pages[list[T]]:
    def decode_page(page: Any) -> list[T]:
        return [decode(wire) for wire in page["entries"]]

    encode_key(after, "after", 0)
    if page_size is None:
        return _GrowingPages(ring, query, after, decode_page)
    return Pages(ring, "GET", f"{query}&limit={check_integer('page_size', page_size, 1)}", after, decode_page)


def _query(prefix: str) -> str:
    return f"prefix={quote_from_bytes(encode_key(prefix, 'The prefix', 0))}"


class PrefixDeletion:
    def __init__(self, ring: Ring, prefix: str) -> None:
        query = f"prefix={quote_from_bytes(encode_key(prefix, 'The prefix'))}"
        self._ring = ring
        self._pages = Pages(ring, "DELETE", query, "", lambda page: int(page["deleted"]))
        self._deleted = 0
        self._is_in_doubt = False

    async def run(self) -> int:
        """Returns the number of confirmed deletes."""
        try:
            while self._pages.has_more:
                await self._delete_page()
        except KvError as error:
            if not self._deleted and not self._is_in_doubt:
                raise
            preface = f"The deletion ended early, after {self._deleted} keys. Repeat it for the rest."
            raise restate(OutcomeUnknownError, preface, error) from error
        return self._deleted

    async def _delete_page(self) -> None:
        try:
            self._deleted += await self._pages.next()
        except OutcomeUnknownError as error:
            part = error.__cause__
            if not isinstance(part, PartlyDeletedError) or not (part.deleted or part.unconfirmed):
                raise
            self._deleted += part.deleted
            self._is_in_doubt = True
            # The repeated page may not list these keys, although most of their replicas still have the value.
            await self._delete_keys(part.unconfirmed)

    async def _delete_keys(self, left: list[str]) -> None:
        for attempt in range(1, _MAX_DELETE_ATTEMPTS + 1):
            results = await batch(self._ring, map(Delete, left))
            left = [result.key for result in results if result.error]
            self._deleted += len(results) - len(left)
            for error in (result.error for result in results):
                if error and (not _is_unconfirmed(error) or attempt == _MAX_DELETE_ATTEMPTS):
                    raise error


def _is_unconfirmed(error: KvError) -> bool:
    """Only if a node says so. A delete without any answer could yet start after a successful repeat."""
    return error.outcome == "unknown" and error.status is not None and error.code is not None
