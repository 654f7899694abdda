import re
import subprocess
import sys
from pathlib import Path

CLIENT = Path(__file__).parents[2]
REPOSITORY = CLIENT.parents[1]
EXAMPLE = re.compile(r"^```python\n(.*?)^```$", re.DOTALL | re.MULTILINE)

WRAPPER = """
from akka_kv import UNSET, Change, Duration, Entry, Kv, Unset, Value

def replace(kv: Kv, value: Value, ttl: Duration | Unset | None = UNSET) -> Entry | None:
    def change(current: Entry | None) -> Change:
        return value
    return kv.update("k", change, ttl=ttl)
"""


def test_the_programs_of_the_manual_and_a_wrapper_of_the_client_pass_strict_mypy(tmp_path):
    """The examples of a page add up to one program."""
    programs = {"wrapper": WRAPPER}
    for page in [REPOSITORY / "README.md", CLIENT / "README.md", *(REPOSITORY / "docs").rglob("*.md")]:
        if examples := EXAMPLE.findall(page.read_text(encoding="utf-8")):
            programs[re.sub(r"\W", "_", str(page.relative_to(REPOSITORY)))] = "\n".join(examples)
    assert {"docs_use_python_md", "docs_use_django_md"} <= programs.keys()
    for name, source in programs.items():
        (tmp_path / f"{name}.py").write_text(source, encoding="utf-8")

    # The settings of pyproject.toml are strict.
    command = [sys.executable, "-m", "mypy", f"--cache-dir={tmp_path / 'cache'}", "src", *tmp_path.glob("*.py")]
    result = subprocess.run(command, cwd=CLIENT, capture_output=True, text=True)

    assert result.returncode == 0, result.stdout + result.stderr
