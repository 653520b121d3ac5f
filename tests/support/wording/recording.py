"""Run a session of commands in this process, and return what a user would read, the same on every machine."""

import io
import os
import re
import shlex
import shutil
from contextlib import chdir, redirect_stderr, redirect_stdout
from html.parser import HTMLParser
from pathlib import Path
from unittest import mock

from ipchain.cli.app import main
from ipchain.rights.office_law.clauses import NEWEST_EDITION
from ipchain.version import VERSION
from tests.support.paths import ROOT
from tests.support.requirements import default_environment

SCENARIOS = ROOT / "tests/wording/scenarios"

# Without COLUMNS, the output has the 80 columns of a pipe.
_TERMINAL_VARIABLES = {"CI", "COLUMNS", "LINES", "NO_COLOR", "FORCE_COLOR"}

_MASKS = (
    (rf"(?<![\d.]){re.escape(VERSION)}(?!\d)", "<version>"),
    (rf"{NEWEST_EDITION}(?!-\d)", "<edition>"),
    (r"\b[0-9a-f]{8,64}\b", "<hash>"),
    (r"\b(batch[ =]|became )[0-9a-f]{4}\b", r"\1<hash>"),
    (r"(?m)^  (running|comparing|\S+ seed \d+)  .*\n", ""),  # Progress, which only a slow machine prints.
    (r"(?m) +$", ""),
)


def record_session(commands, folder):
    """Run the commands in an empty folder, to which the scenarios are copied."""
    shutil.copytree(SCENARIOS, folder, dirs_exist_ok=True)
    environment = {name: value for name, value in default_environment().items() if name not in _TERMINAL_VARIABLES}
    with (
        chdir(folder),
        mock.patch.dict(os.environ, environment | {"IPCHAIN_JOBS": "1"}, clear=True),
        mock.patch("shutil.get_terminal_size", return_value=os.terminal_size((80, 24))),
        # The stopwatch stands still. A mask for wall times would depend on the wording around them.
        mock.patch("ipchain.report.provenance.monotonic_ns", return_value=0),
        mock.patch("ipchain.report.progress.time", mock.Mock(monotonic_ns=lambda: 0)),
    ):
        transcript = "\n".join(f"$ {command}\n{_run_command(command)}" for command in commands)
    return mask(transcript.replace(str(folder.resolve()), "<folder>"))


def mask(text):
    """Replace what differs between builds and machines."""
    for expression, replacement in _MASKS:
        text = re.sub(expression, replacement, text)
    return text


def _run_command(command):
    match shlex.split(command):
        case [*words, ">", "/dev/null"]:
            return _run_command(shlex.join(words)).splitlines(keepends=True)[-1]
        case ["ipchain", *arguments]:
            output = io.StringIO()
            with redirect_stdout(output), redirect_stderr(output):
                exit_code = main(arguments)
            return f"{output.getvalue()}[exit {exit_code}]\n"
        case ["page", path, *parts]:
            page = Path(path).read_text("utf-8")
            return "".join(read_page_part(page, part) for part in parts)
    raise ValueError(f"unknown command: {command}")


def read_page_part(page, name):
    """Return the text of the element with this tag, id or class: a line for each block or table row."""
    start = re.search(rf'<(?:{name}\b|\w+ [^>]*\b(?:id|class)="{name}[" ])', page)
    assert start, f"the page has no part '{name}'"
    reader = _ElementReader()
    for piece in re.finditer(r"<[^<]*", page[start.start() :]):
        reader.feed(piece[0])
        if reader.is_finished:
            break
    lines = (" ".join(line.split()).removesuffix(" |") for line in reader.text.splitlines())
    return "".join(f"{line}\n" for line in lines if line)


class _ElementReader(HTMLParser):
    """Collects the text of the first element that it is fed, without its drawings."""

    VOID = frozenset({"br", "col", "hr", "img", "input", "wbr"})
    INLINE = frozenset({"a", "abbr", "b", "bdi", "cite", "code", "em", "i", "label", "small", "span", "strong", "sup"})
    HIDDEN = frozenset({"script", "style", "svg"})

    def __init__(self):
        super().__init__()
        self.text = ""
        self.open_tags = []

    @property
    def is_finished(self):
        return not self.open_tags

    def handle_starttag(self, tag, _attributes):
        if tag not in self.VOID:
            self._separate(tag)
            self.open_tags.append(tag)

    def handle_endtag(self, tag):
        if tag in self.VOID:
            return
        self.open_tags.pop()
        if tag in {"td", "th"}:
            self.text += " | "
        self._separate(tag)

    def handle_data(self, data):
        if self.open_tags and self.HIDDEN.isdisjoint(self.open_tags):
            self.text += data.replace("\n", " ")

    def _separate(self, tag):
        if tag not in self.INLINE:
            self.text += " " if "tr" in self.open_tags else "\n"
