import os
import uuid

import pytest
from support.styles import connect

__all__ = ["connect"]


@pytest.fixture(autouse=True)
def _needs_ring():
    if not os.environ.get("KV_URL"):
        pytest.skip("KV_URL names no ring. Start one with ./build.sh run, and set KV_URL=http://localhost:8080.")


@pytest.fixture
def kv(connect):
    return connect()


@pytest.fixture
def key():
    """A key, or a prefix, that no other test uses."""
    return f"python-tests/{uuid.uuid4().hex}/"
