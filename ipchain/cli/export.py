"""`ipchain export`: the data of a run or of a comparison for other programs."""

from pathlib import Path
from typing import Annotated

from cyclopts import Parameter

from ipchain.cli.exit_codes import Exit
from ipchain.cli.options import PLAIN, Force, Output, flag
from ipchain.errors import UsageError
from ipchain.report.comparison.folder import is_comparison, read_comparison
from ipchain.report.comparison.tables import comparison_tables
from ipchain.report.data.stored import stored_facts
from ipchain.report.export import Export, ExportFormat, run_files, table_files
from ipchain.report.run_folder import read_run
from ipchain.scenario_driver.gc_pause import gc_paused
from ipchain.sentences.visible_text import escape_controls

To = Annotated[ExportFormat, flag("--to", help="The format of the files; st96 writes the registers as WIPO's XML.")]


def export(
    run: Annotated[Path, Parameter(help="The folder of a run or of a comparison.")],
    /,
    *,
    to: To = "csv",
    out: Annotated[Path | None, flag("--out", help="The folder to write into; else the run's own data folder.")] = None,
    force: Force = False,
    output: Output = PLAIN,
) -> Exit:
    """Write the tables of a run or of a comparison as CSV, JSON lines or Parquet, or a run's registers as ST.96."""
    if not is_comparison(run):
        with gc_paused():
            saved = read_run(run, reads_holdings=to != "st96")
            files = run_files(saved.summary, stored_facts(saved), to)
    elif to == "st96":
        raise UsageError(f"{run} is a comparison, which has no registers; name the folder of one run")
    else:
        files = table_files(comparison_tables(read_comparison(run)), to)
    write(files, run / "data" if out is None else out, output, force=force)
    return Exit.HELD


def write(files: Export, folder: Path, output: Output, *, force: bool) -> None:
    """Write the files, and say what they hold and lack."""
    paths = files.write(folder, force=force)
    lines = (f"{path}  {file.holds}" for path, file in zip(paths, files.files, strict=True))
    for line in () if output.quiet else (*lines, *files.notes):
        print(escape_controls(line))
