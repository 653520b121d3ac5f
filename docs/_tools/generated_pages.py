"""Write the reference pages that are made from the code and its data. `make docs` runs this."""

from collections.abc import Callable, Mapping
from pathlib import Path
from typing import Final

from docs._tools.commands_page import format_commands_page
from docs._tools.errors_page import format_errors_page
from docs._tools.findings_page import format_findings_page
from docs._tools.glossary_page import format_glossary_page
from docs._tools.invariants_table import format_invariants_table
from docs._tools.log_table import format_monitoring_page
from docs._tools.markdown_text import fill_generated_parts
from docs._tools.metrics_page import format_metrics_page
from docs._tools.modes_page import format_modes_page
from ipchain.scenario.describing.reference import format_reference

REFERENCE: Final = Path(__file__).resolve().parents[1] / "reference"


FORMATTERS: Final[Mapping[str, Callable[[], str]]] = {
    "../evidence/findings.md": format_findings_page,
    "../operate/monitoring.md": format_monitoring_page,
    "commands.md": format_commands_page,
    "errors.md": format_errors_page,
    "glossary.md": format_glossary_page,
    "verdicts.md": lambda: fill_generated_parts(REFERENCE / "verdicts.md", format_invariants_table()),
    "metrics.md": format_metrics_page,
    "modes.md": format_modes_page,
    "scenario-format.md": format_reference,
}

if __name__ == "__main__":
    for name, formatter in FORMATTERS.items():
        (REFERENCE / name).write_text(formatter(), encoding="utf-8")
