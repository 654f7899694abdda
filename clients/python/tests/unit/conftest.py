from concurrent.futures import ThreadPoolExecutor

import pytest
from support.styles import connect

from .server import Server

__all__ = ["connect"]


@pytest.fixture(autouse=True)
def _no_variables(monkeypatch):
    for name in ("KV_URL", "KV_API_KEY", "KV_CA"):
        monkeypatch.delenv(name, raising=False)


@pytest.fixture
def server():
    with Server() as server:
        yield server


@pytest.fixture
def begin():
    """Begins a call in another thread, so that the test can answer its requests."""
    threads = ThreadPoolExecutor(8)
    yield threads.submit
    threads.shutdown(wait=False)
