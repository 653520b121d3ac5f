"""Suggest commands to try after a run of the demo scenario."""

import shlex
import shutil
import sys
from collections.abc import Iterator, Mapping
from pathlib import Path
from typing import Final

from ipchain.report.document.blocks import Paragraph
from ipchain.report.terminal.common_lines import format_command
from ipchain.scenario.model import Scenario
from ipchain.sentences.catalogue import Language
from ipchain.sentences.sentence import Section

say: Final = Section("run-view")

DEMO_TAG: Final = "demo"
"""A simulated run of a scenario with this tag ends with the suggestions."""


def list_next_steps(scenario: Scenario, name_or_path: str) -> dict[str, str]:
    """List the commands to suggest, by the key of their label. An ordinary scenario has none."""
    if DEMO_TAG not in scenario.tags:
        return {}
    arguments_by_key = {
        "next-live": (name_or_path, "--signatures", "ed25519", "--transport", "memory"),
        # With fewer than nine seeds, no difference in this comparison can pass the adjusted test.
        "next-comparison": ("crash-recovery", "--where", "offices=4", "--seeds", "1-9"),
    }
    return {key: shlex.join((_find_program(), "run", *arguments)) for key, arguments in arguments_by_key.items()}


def format_next_steps(commands: Mapping[str, str], language: Language) -> Iterator[Paragraph]:
    """Format the commands in line with `Reproduce:`."""
    for key, command in commands.items():
        yield format_command(say(key).text(language), command)


def _find_program() -> str:
    """Return what the user must type to start ipchain. After `make demo` it is not on the PATH."""
    program = Path(sys.argv[0])
    return str(program) if program.stem == "ipchain" and shutil.which("ipchain") is None else "ipchain"
