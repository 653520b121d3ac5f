"""`ipchain export`: write the data of a run or a comparison in formats that other programs read."""

from pathlib import Path
from typing import TYPE_CHECKING, Annotated

from cyclopts import Parameter

from ipchain.cli.exit_codes import Exit
from ipchain.cli.options import DEFAULT_OUTPUT, Force, OutputOptions, RunsFolder, flag
from ipchain.errors import UsageError
from ipchain.foundation.choices import ExportFormat
from ipchain.report.run_lookup import DEFAULT_RUNS, find_run_folder
from ipchain.scenario.driver.gc_pause import gc_paused
from ipchain.sentences.visible_text import escape_controls

if TYPE_CHECKING:
    from ipchain.report.export import Export

ExportFormatOption = Annotated[
    ExportFormat, flag("--to", help="The format; excel is CSV for Excel, st96 the registers as WIPO's XML.")
]


def export(
    run: Annotated[Path, Parameter(help="The folder of a run or comparison, or its name, such as latest.")],
    /,
    *,
    to: ExportFormatOption = "csv",
    out: Annotated[Path | None, flag("--out", help="The folder to write into. Default: the run's data folder.")] = None,
    force: Force = False,
    runs: RunsFolder = DEFAULT_RUNS,
    output: OutputOptions = DEFAULT_OUTPUT,
) -> Exit:
    """Write the tables of a run or of a comparison as CSV, JSON lines or Parquet, or a run's registers as ST.96."""
    from ipchain.report.comparison.folder import read_comparison  # noqa: PLC0415 - not for --help
    from ipchain.report.comparison.tables import build_comparison_tables, describe_metric_columns  # noqa: PLC0415
    from ipchain.report.data.stored import restore_facts  # noqa: PLC0415
    from ipchain.report.export import build_run_export, build_table_export  # noqa: PLC0415
    from ipchain.report.result_folder import is_comparison  # noqa: PLC0415
    from ipchain.report.run_folder import read_run  # noqa: PLC0415

    run = find_run_folder(run, runs)
    if not is_comparison(run):
        with gc_paused():
            saved_run = read_run(run, reads_holdings=to != "st96", reads_messages=to != "st96")
            files = build_run_export(saved_run.summary, restore_facts(saved_run), to)
    elif to == "st96":
        raise UsageError(f"{run} is a comparison, which has no registers; name the folder of one run")
    else:
        comparison = read_comparison(run)
        files = build_table_export(build_comparison_tables(comparison), to)
        files = files._replace(notes=describe_metric_columns(comparison))
    write_export(files, run / "data" if out is None else out, output, force=force)
    return Exit.SUCCESS


def write_export(
    export_files: Export, folder: Path, output: OutputOptions, *, force: bool, command: str = "export"
) -> None:
    """Write the files, then print what each contains and any notes on what is missing."""
    paths = export_files.write(folder, force=force, command=command)
    if output.quiet:
        return

    lines = [f"{path}  {file.description}" for path, file in zip(paths, export_files.files, strict=True)]
    for line in (*lines, *export_files.notes):
        print(escape_controls(line))
