"""Print the lists of options in `--help`. An option's id (see `vocabulary`) works, but only its name is shown."""

from cyclopts.help import DefaultFormatter, HelpEntry, HelpPanel
from rich.console import Console, ConsoleOptions

from ipchain.foundation.vocabulary import to_id, to_name


class NamesFormatter(DefaultFormatter):
    """The usual help of cyclopts, with one spelling of each option."""

    def __call__(self, console: Console, options: ConsoleOptions, panel: HelpPanel) -> None:
        """Print one list of options or commands."""
        super().__call__(console, options, hide_other_spellings(panel))


def hide_other_spellings(panel: HelpPanel) -> HelpPanel:
    """Return the panel without the ids and synonyms of its options, and without their environment variables."""
    return panel.copy(entries=[_keep_name(entry) for entry in panel.entries])


def _keep_name(entry: HelpEntry) -> HelpEntry:
    names = tuple(name for name in entry.positive_names if name == to_name("flag", to_id("flag", name)))
    if names == entry.positive_names:
        return entry
    return entry.copy(positive_names=names, env_var=entry.env_var and entry.env_var[:1])
