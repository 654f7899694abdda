"""The real clocks. A test of the user's may freeze those of the module `time`, but the ring's time goes on."""

from collections.abc import Callable
from importlib.machinery import BuiltinImporter
from importlib.util import module_from_spec
from types import ModuleType


def _private_time_module() -> ModuleType:
    """freezegun replaces the functions of `time` in every module, and may have done so before this one is imported."""
    spec = BuiltinImporter.find_spec("time")
    assert spec
    module = module_from_spec(spec)
    BuiltinImporter.exec_module(module)
    return module


_time = _private_time_module()

monotonic: Callable[[], float] = _time.monotonic
time: Callable[[], float] = _time.time
