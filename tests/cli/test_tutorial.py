"""Follow the tutorial as a reader does: edit the file as each block says, run each command, compare the output."""

import json
import re
import shlex
from dataclasses import dataclass, field

import pytest

from tests.support.cli.commands import ipchain, process
from tests.support.paths import ROOT
from tests.support.repository.documents import FENCE

TUTORIAL = ROOT / "docs" / "tutorial"
CHAPTERS = ("first-scenario", "inject-faults", "real-nodes", "measure", "raft-and-pbft", "ci")
SCENARIO = "sale.ipchain.yaml"
OMISSION = "..."
NOT_TESTED = 3

TOP_LEVEL_KEY = re.compile(r"^(\w+):.*\n(?: .*\n)*", re.MULTILINE)
"""A key of the scenario with the indented lines below it."""


@dataclass
class Command:
    line: str
    quoted_lines: list[str] = field(default_factory=list)
    exit_code: int = 0


def read_chapter(name):
    return (TUTORIAL / f"{name}.md").read_text(encoding="utf-8")


def follow(chapter, folder, scenario=SCENARIO):
    for _, language, block in FENCE.findall(chapter):
        if language == "yaml":
            apply_edit(block, folder, scenario)
            continue
        for command in parse_commands(language, block):
            check_command(command, folder)


def apply_edit(block, folder, scenario):
    """Do what the comment in the block's first line tells the reader."""
    instruction, _, lines = block.partition("\n")
    if match := re.fullmatch(r"# Save as (\S+)", instruction):
        path = folder / match[1]
        path.parent.mkdir(parents=True, exist_ok=True)
        path.write_text(block, encoding="utf-8")
        return

    path = folder / scenario
    path.write_text(edit_scenario(path.read_text(encoding="utf-8"), instruction, lines), encoding="utf-8")


def edit_scenario(text, instruction, lines):
    sections = {section[1]: section[0] for section in TOP_LEVEL_KEY.finditer(text)}
    if instruction == "# Add at the end of the file":
        return text + lines
    if match := re.fullmatch(r"# Add at the end of '(\w+)'", instruction):
        section = sections[match[1]]
        return replace_once(text, section, section + lines)
    if instruction in {"# Delete this line", "# Delete these lines"}:
        for line in lines.splitlines(keepends=True):
            text = replace_once(text, line, "")
        return text

    assert instruction in {"# Replace this key", "# Replace these keys"}
    for section in TOP_LEVEL_KEY.finditer(lines):
        text = replace_once(text, sections[section[1]], section[0])
    return text


def replace_once(text, old, new):
    assert text.count(old) == 1, old
    return text.replace(old, new)


def parse_commands(language, block):
    """List a block's commands. Each must exit with 0, unless `echo $?` follows it and shows another code."""
    if language == "sh":
        return [Command(line) for line in block.splitlines()]

    assert language == "console"
    commands = []
    for exchange in re.split(r"^\$ ", block, flags=re.MULTILINE)[1:]:
        line, *output = exchange.splitlines()
        if line == "echo $?":
            commands[-1].exit_code = int(output[0])
        else:
            commands.append(Command(line, output))
    return commands


def check_command(command, folder):
    program, *arguments = shlex.split(command.line)
    assert program == "ipchain"
    starts_processes = "mqtt" in arguments
    run = process if starts_processes else ipchain
    result = run(*arguments, cwd=folder, COLUMNS="80", IPCHAIN_JOBS="1")

    if starts_processes and result.code == NOT_TESTED:
        # The chapter says that a busy computer causes this. No other cause is accepted.
        summary = json.loads((folder / "runs" / "latest" / "summary.json").read_text(encoding="utf-8"))
        assert summary["live"]["late_us"] > summary["live"]["late_allowed_us"], result.all
        if summary["ended"] == "late":
            return
    else:
        assert result.code == command.exit_code, f"{command.line} exits with {result.code}:\n{result.all}"

    missing_line = find_missing_line(command.quoted_lines, result.out)
    assert missing_line is None, f"{command.line} does not print {missing_line!r}:\n{result.all}"


def find_missing_line(quoted_lines, output):
    """Return the first quoted line that the output lacks, or has out of order. An omission matches any text."""
    remaining_lines = iter(output.replace("\N{NO-BREAK SPACE}", " ").splitlines())
    for quoted_line in quoted_lines:
        if quoted_line == OMISSION:
            continue
        pattern = ".*".join(map(re.escape, quoted_line.split(OMISSION)))
        if not any(re.fullmatch(pattern, line.rstrip()) for line in remaining_lines):
            return quoted_line
    return None


@pytest.mark.slow
def test_every_chapter_works_as_printed(tmp_path):
    for name in CHAPTERS:
        follow(read_chapter(name), tmp_path)


@pytest.mark.slow
def test_the_commands_for_working_groups_work_as_printed(tmp_path):
    follow(read_chapter("working-group"), tmp_path, "priority-outage.ipchain.yaml")

    assert (tmp_path / "briefing.html").exists()


@pytest.mark.slow
def test_the_page_on_forks_works_as_printed(tmp_path):
    follow(read_chapter("fork"), tmp_path, "fork.ipchain.yaml")


def test_no_chapter_is_left_out():
    assert {page.stem for page in TUTORIAL.glob("*.md")} - {"index", "working-group", "fork"} == set(CHAPTERS)


@pytest.mark.slow
@pytest.mark.parametrize(
    ("original", "planted", "complaint"),
    [
        ("Japan         Bob", "Japan         Ann", "does not print '  Japan         Ann"),
        ("owner: Bob}", "owner: Cleo}", "exits with 1"),
    ],
)
def test_a_planted_wrong_line_is_seen(tmp_path, original, planted, complaint):
    chapter = replace_once(read_chapter(CHAPTERS[0]), original, planted)

    with pytest.raises(AssertionError, match=complaint):
        follow(chapter, tmp_path)
