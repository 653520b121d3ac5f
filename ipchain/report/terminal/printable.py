"""The data of a run that the terminal prints."""

from collections.abc import Mapping
from pathlib import Path

from msgspec import Struct

from ipchain.analysis.diagram.model import Diagram
from ipchain.foundation.names import Micros
from ipchain.report.data.ledgers import LedgersData
from ipchain.report.data.run import RunData
from ipchain.report.folder import WriteOutcome
from ipchain.report.summary import Summary
from ipchain.sentences.catalogue import ENGLISH, Language
from ipchain.sentences.models import BEYOND_LINK_BOUND


class PrintableRun(Struct, frozen=True):
    """A finished run, with all that the terminal prints about it.

    `folder` is None if it was not saved, `outcome` tells how the folder was written, and `reproduce` is the command
    that repeats it. `language` is that of the HTML report, and the answer is printed in it too. `diagram` has the
    messages that led to a violation.
    `data` is what the HTML report shows, and `ledger_data` what the pages of several ledgers show, by name.
    `scenario_file` is the file to which the lines of checks refer.
    """

    summary: Summary
    folder: Path | None
    outcome: WriteOutcome
    reproduce: str
    took_us: Micros
    language: Language = ENGLISH
    diagram: Diagram | None = None
    data: RunData | LedgersData | None = None
    ledger_data: Mapping[str, RunData] = {}

    def translate_remark(self, english: str) -> str:
        """Translate a notice or a caution, which the summary has only in English, as the report's pages do."""
        if english == BEYOND_LINK_BOUND:  # it concerns no single ledger, so no page's header has it
            return BEYOND_LINK_BOUND.text(self.language)
        pages = (self.data,) if isinstance(self.data, RunData) else self.ledger_data.values()
        remarks = (remark for page in pages for remark in (*page.head.notices, *page.head.cautions))
        return next((remark.in_language(self.language) for remark in remarks if remark.en == english), english)

    scenario_file: str = ""
