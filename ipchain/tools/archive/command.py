"""`ipchain archive`: pack stored runs into one file that others can read, cite and reproduce."""

from pathlib import Path
from typing import Annotated

from cyclopts import Parameter

from ipchain.cli.exit_codes import Exit
from ipchain.cli.options import Force, Quiet, RunsFolder, flag
from ipchain.foundation.user_files import is_stream
from ipchain.report.run_lookup import DEFAULT_RUNS, find_run_folder
from ipchain.sentences.visible_text import escape_controls


def archive(
    *runs: Annotated[Path, Parameter(help="Runs or comparisons, by folder or name, or their parent. Default: all.")],
    out: Annotated[Path | None, flag("--out", help="The file to write. Default: NAME.ipchain.zip.")] = None,
    title: Annotated[str, flag("--title", help="The title in the citation. Default: the scenarios'.")] = "",
    authors: Annotated[tuple[str, ...], flag("--author", help="An author. Default: the scenarios'. Repeatable.")] = (),
    force: Force = False,
    runs_folder: RunsFolder = DEFAULT_RUNS,
    quiet: Quiet = False,
) -> Exit:
    """Pack runs with their scenarios, inputs, versions and a citation into one file."""
    from ipchain.tools.archive.citation import format_bibtex  # noqa: PLC0415 - not for --help
    from ipchain.tools.archive.writing import build_citation, find_run_folders, write_archive  # noqa: PLC0415

    paths = [find_run_folder(run, runs_folder) for run in runs]
    folders = find_run_folders(paths or [runs_folder])
    stem = next(iter(folders)) if len(folders) == 1 else "runs"
    path = _choose_path(out, default_name=f"{stem}.ipchain.zip")

    citation = build_citation(folders, title, [author.strip() for author in authors if author.strip()])
    write_archive(path, folders, citation, force=force)
    if quiet or is_stream(path):
        return Exit.SUCCESS

    lines = [f"{path}  {path.stat().st_size / 1000:,.0f} kB"]
    for name, run in citation.runs.items():
        lines.append(f"  {name}  {run.trace_sha256 or 'live: kept, but not repeated'}")
    lines += ["", *format_bibtex(citation).splitlines(), ""]
    if not citation.authors:
        lines.append("The scenarios name no author; add --author NAME.")
    lines.append("Give this file to 'ipchain run' to repeat its runs.")
    print("\n".join(map(escape_controls, lines)))
    return Exit.SUCCESS


def _choose_path(out: Path | None, default_name: str) -> Path:
    """Return the archive's path. `--out` may name the file or its folder."""
    if out is None:
        return Path(default_name)
    return out / default_name if out.is_dir() else out
