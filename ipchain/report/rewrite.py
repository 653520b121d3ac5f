"""Regenerate the HTML report of a stored run or comparison, in another language or for another audience (`Reader`).

Such a report gets its own file name beside the original.
"""

from pathlib import Path

from ipchain.errors import InvariantViolation
from ipchain.experiment.advice.advice import Advice
from ipchain.report.advice.sheet import ADVICE_JSON, render_advice_page
from ipchain.report.comparison.data import ComparisonPageData
from ipchain.report.comparison.folder import COMPARISON_PAGE_DATA_FILE, is_comparison
from ipchain.report.comparison.page import render_comparison_page
from ipchain.report.data import ledgers
from ipchain.report.data.run import FILE, RunData
from ipchain.report.data.stored import backfill_ledgers_data, backfill_run_data
from ipchain.report.data.stored_names import name_stored_checks
from ipchain.report.folder import translate_os_errors
from ipchain.report.page.ledgers import render_ledgers_page
from ipchain.report.page.render import render_run_page
from ipchain.report.page.sections import Reader
from ipchain.report.result_folder import ResultFolder
from ipchain.sentences.catalogue import Language
from ipchain.version import code_sha256

_PageData = ComparisonPageData | ledgers.LedgersData | RunData


def regenerate_report(path: Path, language: Language | None, reader: Reader | None, into: Path | None) -> Path:
    """Write the report of the folder `path`, and return the report's path. `language` defaults to the original's.

    For a run with several ledgers, each ledger's report is written too. If `into` names another destination, only the
    main report is written, without links to them. Raises DamagedRun and ComputerError.
    """
    folder = ResultFolder(path)
    data: _PageData
    if is_comparison(path):
        data_file = COMPARISON_PAGE_DATA_FILE
        data = folder.json(data_file, ComparisonPageData)
        reader = None
    elif (path / ledgers.FILE).is_file():
        data_file = ledgers.FILE
        data = folder.json(data_file, ledgers.LedgersData)
    else:
        data_file = FILE
        data = folder.json(data_file, RunData)
    page_language = language or data.language
    page_name = _choose_page_name(page_language, data.language, reader)

    def render(data_file: str, data: _PageData) -> bytes:
        match data:
            case ComparisonPageData() if (path / ADVICE_JSON).is_file():
                return render_advice_page(folder.json(ADVICE_JSON, Advice), page_language)
            case ComparisonPageData():
                return render_comparison_page(data, page_language)
            case ledgers.LedgersData():
                linked_page_name = None if into else page_name
                return render_ledgers_page(
                    backfill_ledgers_data(name_stored_checks(data), path), page_language, reader, linked_page_name
                )
            case _:
                run_folder = (path / data_file).parents[1]
                return render_run_page(backfill_run_data(name_stored_checks(data), run_folder), page_language, reader)

    def write(data_file: str, data: _PageData, destination: Path) -> None:
        try:
            content = render(data_file, data)
        except (LookupError, ArithmeticError, ValueError, TypeError, AssertionError, InvariantViolation) as error:
            # Failing on the data of a run that this code wrote is a bug. Other data may be invalid.
            if data_file == FILE and folder.checksums.code_sha256 == code_sha256():
                raise
            raise folder.build_invalid_file_error(data_file, "its contents are invalid") from error
        with translate_os_errors(destination, "another file with --output"):
            if data_file == ledgers.FILE:
                destination.parent.mkdir(parents=True, exist_ok=True)
            destination.write_bytes(content)

    if data_file == ledgers.FILE and into is None:
        for ledger_folder in sorted((path / ledgers.FOLDER).glob("*/")):
            ledger_file = (ledger_folder / FILE).relative_to(path).as_posix()
            write(ledger_file, folder.json(ledger_file, RunData), ledger_folder / page_name)

    destination = into or path / page_name
    write(data_file, data, destination)
    return destination


def _choose_page_name(language: Language, original_language: Language, reader: Reader | None) -> str:
    """Choose the name `report[.LANGUAGE][.READER].html`, which omits the original's language and a member."""
    components = ["report"]
    if language != original_language:
        components.append(language)
    if reader is not None and reader != "member":
        components.append(reader)
    return ".".join((*components, "html"))
