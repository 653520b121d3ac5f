"""`ipchain report`: regenerate the HTML report of a run, in another language or for another audience."""

import webbrowser
from pathlib import Path
from typing import Annotated

from cyclopts import Parameter

from ipchain.cli.exit_codes import Exit
from ipchain.cli.messages import print_message
from ipchain.cli.options import Force, RunsFolder, flag
from ipchain.cli.tool_inputs import ADVICE_FOLDERS
from ipchain.errors import UsageError
from ipchain.foundation.choices import Reader
from ipchain.report.run_lookup import DEFAULT_RUNS, find_run_folder
from ipchain.sentences.catalogue import parse_language
from ipchain.sentences.visible_text import escape_controls

Lang = Annotated[str, flag("--lang", help="Report language: en or zh.")]
Open = Annotated[bool, flag("--open", help="Open the HTML report in a browser.")]


def report(
    run: Annotated[Path, Parameter(help="The folder of a run, or its name, such as latest.")],
    /,
    *,
    lang: Lang = "",
    reader: Annotated[Reader | None, flag("--for", help="The audience: member, researcher or engineer.")] = None,
    output: Annotated[Path | None, flag("--output", "-o", help="Write the HTML report to this file.")] = None,
    force: Force = False,
    open_it: Open = False,
    runs: RunsFolder = DEFAULT_RUNS,
) -> Exit:
    """Regenerate a run's HTML report for another language or audience."""
    from ipchain.report.result_folder import ADVICE_JSON  # noqa: PLC0415 - not for --help
    from ipchain.report.rewrite import regenerate_report  # noqa: PLC0415 - not for --help

    language = parse_language(lang) if lang else None
    folder = find_run_folder(run, runs)
    render_conclusion = ADVICE_FOLDERS.load().render_page if (folder / ADVICE_JSON).is_file() else None
    path = regenerate_report(folder, language, reader, output, force=force, render_conclusion=render_conclusion)
    print(escape_controls(str(path)))
    if open_it:
        open_in_browser(path)
    return Exit.SUCCESS


def open_in_browser(path: Path) -> None:
    """Open a report in the default browser. Raises UsageError if there is no browser."""
    if not webbrowser.open(path.resolve().as_uri()):
        raise UsageError(f"no browser could be started; open {path} yourself")


def try_open_in_browser(path: Path) -> None:
    """Open a report, and only warn if there is no browser: the exit code must remain the run's verdict."""
    try:
        open_in_browser(path)
    except UsageError as error:
        print_message(escape_controls(str(error)))
