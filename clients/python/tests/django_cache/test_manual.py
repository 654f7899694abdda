import json
import re
from pathlib import Path
from urllib.parse import parse_qs, urlsplit

from support.programs import output_of

PAGE = Path(__file__).parents[4] / "docs/use/django.md"


def keys_in(path, body):
    if path == "/v0/batch":
        return [operation["key"] for operation in json.loads(body)["operations"]]
    return parse_qs(urlsplit(path).query).get("id", [])


def test_the_api_key_of_the_manual_covers_every_key_that_its_program_uses(proxy):
    page = PAGE.read_text(encoding="utf-8").replace("http://localhost:8080", proxy.url)
    settings, *programs = re.findall(r"```python\n(.*?)```", page, re.DOTALL)
    configure = "import django.conf; django.conf.settings.configure(CACHES=CACHES)\n"

    output = output_of("".join([settings, configure, *programs, "print(cache.get('report'))"]))

    grants = re.findall(r"--write (\S+)", page)
    keys = {key for _, path, body in proxy.forwarded for key in keys_in(path, body)}
    assert output == ["ready"]
    assert {next((grant for grant in grants if key.startswith(grant)), key) for key in keys} == set(grants)
