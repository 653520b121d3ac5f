"""Suggest commands to try after a run of the demo scenario."""

import shlex
import shutil
import sys
from collections.abc import Iterator
from pathlib import Path
from typing import Final

from ipchain.report.document.blocks import Paragraph
from ipchain.report.document.terminal import build_labelled_line
from ipchain.scenario.model import Scenario
from ipchain.sentences.sentence import Section

say: Final = Section("terminal")

DEMO_TAG: Final = "demo"
"""A simulated run of a scenario with this tag ends with the suggestions."""


def offer_next_steps(scenario: Scenario, name_or_path: str) -> Iterator[Paragraph]:
    """Offer the same file on live nodes, and a comparison of protocols; nothing for an ordinary scenario."""
    if DEMO_TAG not in scenario.tags:
        return
    offers = {
        say("next-live"): (name_or_path, "--signatures", "ed25519", "--transport", "memory"),
        say("next-comparison"): ("crash-recovery", "--where", "offices=4", "--seeds", "1-6"),
    }
    width = max(map(len, offers))
    for label, arguments in offers.items():
        yield build_labelled_line(f"  {label:<{width}} ", "strong", shlex.join((_find_program(), "run", *arguments)))


def _find_program() -> str:
    """Return what the user must type to start ipchain. After `make demo` it is not on the PATH."""
    program = Path(sys.argv[0])
    return str(program) if program.stem == "ipchain" and shutil.which("ipchain") is None else "ipchain"
