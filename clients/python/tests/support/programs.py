import contextlib
import os
import subprocess
import sys
import textwrap
from pathlib import Path

import akka_kv

from .styles import PATIENCE


@contextlib.contextmanager
def program(source, *arguments):
    """A process of its own, with the package that the tests use."""
    paths = [str(Path(akka_kv.__file__).parents[1]), *filter(None, [os.environ.get("PYTHONPATH")])]
    command = [sys.executable, "-u", "-c", textwrap.dedent(source), *arguments]
    environment = os.environ | {"PYTHONPATH": os.pathsep.join(paths)}
    pipes = {"stdout": subprocess.PIPE, "stderr": subprocess.PIPE}
    with subprocess.Popen(command, env=environment, text=True, **pipes) as process:
        try:
            yield process
        finally:
            process.kill()


def output_of(source, *arguments):
    """The program must end by itself, and without a complaint."""
    with program(source, *arguments) as process:
        output, errors = process.communicate(timeout=PATIENCE)
    assert (process.returncode, errors) == (0, "")
    return output.splitlines()
