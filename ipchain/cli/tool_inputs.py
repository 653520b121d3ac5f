"""The table of inputs that general commands accept but that belong to a tool, and what the tool supplies for each.

As with the commands in `app`, the table holds import paths. A command recognises an input without the tool, by
`is_needs_file`, `ADVICE_JSON` or `is_archive`, and loads the tool only then.
"""

from collections.abc import Callable, Iterable, Sequence
from contextlib import AbstractContextManager
from dataclasses import dataclass
from pkgutil import resolve_name
from typing import TYPE_CHECKING, Final, Protocol

if TYPE_CHECKING:  # `--help` loads neither the runner nor the reports
    from ipchain.cli.exit_codes import Exit
    from ipchain.cli.running.run_outcomes import RunBatch, RunSettings
    from ipchain.problems import Problem
    from ipchain.report.comparison.conclusion import Conclude, StoredConclusion
    from ipchain.report.comparison.summary import ComparisonSummary
    from ipchain.report.result_folder import ResultFolder
    from ipchain.scenario.describing.json_schema import Schema
    from ipchain.scenario.files import ScenarioSource
    from ipchain.sentences.catalogue import Language


@dataclass(frozen=True, slots=True)
class FileOutline:
    """A valid file of a tool: its title for `list`, and its contents in one line for `check`."""

    title: str
    description: str


@dataclass(frozen=True, slots=True)
class FileHandler:
    """Handles a tool's input files for `check`, `list`, `schema`, `init` and `scenarios copy`."""

    examine: Callable[[str | ScenarioSource], tuple[FileOutline | None, tuple[Problem, ...]]]
    """Returns the outline of a file, or None if it is invalid, and its problems."""
    build_schema: Callable[[], Schema]
    schema_file: str
    template: tuple[str, bytes]
    """The name and content of the file that `init` writes."""


@dataclass(frozen=True, slots=True)
class FolderHandler:
    """Handles comparisons with a tool's conclusion, and their folders, for `run`, `report` and `schema`."""

    conclude: Conclude
    read: Callable[[ResultFolder, ComparisonSummary, str], StoredConclusion]
    """Takes the folder, its summary, and its name for messages. Raises DamagedRun."""
    render_page: Callable[[ResultFolder, Language], bytes]
    build_schema: Callable[[], Schema]


class Reproduction(Protocol):
    """The repetition of the runs in one archive."""

    @property
    def batches(self) -> Sequence[RunBatch]:
        """The batches to run."""

    @property
    def exit_code(self) -> Exit:
        """The exit code, which says whether the runs repeated so far were reproduced."""

    def format_conclusion(self) -> Iterable[str]:
        """Format the closing lines of the output."""


class _OpenReproduction(Protocol):
    def __call__(
        self, name: str, settings: RunSettings, *, allow_large: bool
    ) -> AbstractContextManager[Reproduction]: ...


@dataclass(frozen=True, slots=True)
class ArchiveHandler:
    """Handles archives for `run`."""

    open_reproduction: _OpenReproduction


@dataclass(frozen=True, slots=True)
class ToolInput[Handler]:
    """A kind of input: the type of its handler, and where the tool defines it."""

    handler_type: type[Handler]
    import_path: str

    def load(self) -> Handler:
        """Import the tool's handler."""
        handler = resolve_name(self.import_path)
        assert isinstance(handler, self.handler_type), self.import_path
        return handler


NEEDS_FILES: Final = ToolInput(FileHandler, "ipchain.tools.advice.file_handler:HANDLER")
ADVICE_FOLDERS: Final = ToolInput(FolderHandler, "ipchain.tools.advice.folder_handler:HANDLER")
ARCHIVES: Final = ToolInput(ArchiveHandler, "ipchain.tools.archive.reproduce:HANDLER")
