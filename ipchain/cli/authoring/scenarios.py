"""`ipchain scenarios copy`: copy a shipped scenario for editing, with the schema that editors read."""

import json
import re
import shlex
from pathlib import Path
from typing import Annotated, Final

from cyclopts import App, Parameter

from ipchain.cli.exit_codes import Exit
from ipchain.cli.options import Force
from ipchain.cli.tool_inputs import NEEDS_FILES
from ipchain.errors import UsageError
from ipchain.foundation.folder_search import has_suffix
from ipchain.foundation.scenario_search import YAML_SUFFIXES
from ipchain.foundation.suggestions import did_you_mean
from ipchain.foundation.user_files import Output, recognise, write_files
from ipchain.scenario.describing.json_schema import build_scenario_schema
from ipchain.scenario.files import NEEDS_SUFFIX, list_shipped_cases, list_shipped_needs, list_shipped_scenarios
from ipchain.scenario.loader import load
from ipchain.sentences.visible_text import escape_controls

SCHEMA_FILE: Final = "ipchain.schema.json"

_HOW_TO_COPY: Final = re.compile(rb"\A# To change this scenario: .*\n")


def read_example(name: str) -> tuple[str, bytes]:
    """Return the file name and content of a shipped scenario, case or needs file.

    The name may be given with or without its group. Raises UsageError if it is unknown.
    """
    examples = (*list_shipped_scenarios(with_large=True), *list_shipped_cases(), *list_shipped_needs())
    matches = {full_name: file for full_name, file in examples if name in (full_name, full_name.rpartition("/")[2])}
    if not matches:
        names = [full_name.rpartition("/")[2] for full_name, _ in list_shipped_scenarios(with_large=True)]
        known_names = (full_name.rpartition("/")[2] for full_name, _ in examples)
        hint = did_you_mean(name.rpartition("/")[2], known_names) or f"there are: {', '.join(names)}"
        raise UsageError(f"there is no shipped scenario '{name}'; {hint}")
    file = next(iter(matches.values()))
    return file.name, file.read_bytes()


def build_files_with_schema(target: Path, scenario: bytes, *, is_needs: bool = False) -> dict[Output, bytes]:
    """Return the files to write: the scenario or needs file, whose first line names its schema, and that schema."""
    if is_needs:
        handler = NEEDS_FILES.load()
        schema_name, schema = handler.schema_file, handler.build_schema()
    else:
        schema_name, schema = SCHEMA_FILE, build_scenario_schema()

    schema_comment = _format_schema_comment(schema_name)
    schema_text = json.dumps(schema, ensure_ascii=False, indent=1) + "\n"
    # A folder's scenarios share the schema, so an earlier one is replaced.
    schema_id = schema["$id"]
    is_our_schema = recognise(re.escape(f'"$id": "{schema_id}"'))
    return {
        Output(target, follows_link=False, may_replace_scenario=True): schema_comment + _HOW_TO_COPY.sub(b"", scenario),
        Output(target.with_name(schema_name), is_own=is_our_schema, follows_link=False): schema_text.encode(),
    }


def _format_schema_comment(schema_name: str) -> bytes:
    return f"# yaml-language-server: $schema=./{schema_name}\n".encode()


scenarios = App(
    name="scenarios",
    help="Copy a shipped scenario to change it.",
    help_epilogue="Exit codes: 0 done, 2 wrong usage, 4 disk or memory problem.",
)


@scenarios.command
def copy(
    name: Annotated[str, Parameter(help="A name of 'ipchain list examples'.")],
    where: Annotated[Path, Parameter(help="A folder to put it in, or the file to write (.yaml).")] = Path(),
    /,
    *,
    force: Force = False,
) -> Exit:
    """Copy a shipped scenario into a folder or to a file, with the files that it needs and the schema."""
    file_name, content = read_example(name)
    is_file = has_suffix(where.name, YAML_SUFFIXES) and not where.is_dir()
    target = where if is_file else where / file_name

    input_files: dict[Output, bytes] = {}
    if re.search(rb"\n(?:extends|holdings):", content):
        for input_name, input_bytes in load(name).beside:
            path = target.parent / input_name
            output = Output(path, follows_link=False, may_replace_input=True, may_replace_scenario=True)
            input_files[output] = _HOW_TO_COPY.sub(_format_schema_comment(SCHEMA_FILE), input_bytes)
    is_needs = file_name.endswith(NEEDS_SUFFIX)
    write_files(build_files_with_schema(target, content, is_needs=is_needs) | input_files, force=force)
    verb = "advise" if is_needs else "run"
    print(escape_controls(f"{target} is yours to change. Run it: ipchain {verb} {shlex.quote(str(target))}"))
    return Exit.SUCCESS
