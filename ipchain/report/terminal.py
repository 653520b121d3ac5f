"""Terminal output of a run: header, verdicts, conclusion and the command to reproduce it.

Colour only repeats what the words say. Lines are values (text with a tone), so pipes, terminals and tests get the same
text.
"""

from collections.abc import Iterable, Iterator, Sequence
from dataclasses import dataclass
from pathlib import Path
from typing import Final, Literal, TextIO

from ipchain.names import Micros
from ipchain.report.folder import PAGE
from ipchain.report.markdown import ENDED, VERDICTS, differences, how_many_hold, how_played, lateness
from ipchain.report.moments import clock, wall
from ipchain.report.run_files import Outcome
from ipchain.report.summary import Judged, Summary, VerdictWord
from ipchain.report.visible_text import visible_text
from ipchain.scenario.model import Scenario
from ipchain.sentences.sentence import terminal_text

Tone = Literal["", "good", "bad", "doubt", "faint", "strong"]
Line = tuple[tuple[str, Tone], ...]
"""Pieces of text with their tone; the text is already safe to print."""

TONES: Final[dict[VerdictWord, Tone]] = {
    "holds": "good",
    "does-not-hold": "bad",
    "not-tested": "doubt",
    "nothing-to-judge": "doubt",
}

_SHORT: Final[dict[VerdictWord, str]] = {**VERDICTS, "does-not-hold": "NOT HELD"}
_STYLES: Final = {"good": "green", "bad": "bold red", "doubt": "yellow", "faint": "dim", "strong": "bold", "": ""}
_WIDEST_NAME: Final = 36


@dataclass(frozen=True, slots=True)
class Shown:
    """One finished run as the terminal shows it. `reproduce` is the command that makes it again."""

    summary: Summary
    folder: Path
    outcome: Outcome
    reproduce: str
    took_us: Micros


class Voice:
    """Prints lines to a stream, in colour on a terminal. `quiet` prints only failures."""

    def __init__(self, stream: TextIO, *, colour: bool, quiet: bool = False) -> None:
        self.stream = stream
        self.colour = colour
        self.quiet = quiet

    def say(self, lines: Iterable[Line]) -> None:
        """Print the lines."""
        if not self.colour:
            for line in lines:
                self.stream.write("".join(text for text, _ in line).rstrip() + "\n")
            self.stream.flush()
            return
        from rich.console import Console  # noqa: PLC0415 - costs 0.1 s, which a pipe does not need
        from rich.text import Text  # noqa: PLC0415 - the same

        console = Console(file=self.stream, force_terminal=True, soft_wrap=True, highlight=False)
        for line in lines:
            console.print(Text.assemble(*((text, _STYLES[tone]) for text, tone in line)))


def header(scenario: Scenario, version: str, played: str = "simulated") -> Line:
    """What is going to be run: version, how it is played, seed, offices, models, overrides."""
    parts = [
        f"ipchain {version}",
        played,
        f"seed {scenario.seed}",
        f"{len(scenario.offices)} office{'' if len(scenario.offices) == 1 else 's'}",
        scenario.consensus.model,
        scenario.governance.model,
        *scenario.overrides,
    ]
    return ((" · ".join(visible_text(part) for part in parts), "strong"),)


def one_run(shown: Shown, *, verbose: int) -> Iterator[Line]:
    """The verdicts of one run, one line each. Guarantees that hold share a line unless `verbose`.

    A failed check is followed by its requirement.
    """
    summary = shown.summary
    how = how_played(summary.live)
    played = f"  played    {clock(summary.ended_at_us)} of {clock(summary.duration_us)} {how} in {wall(shown.took_us)}"
    yield ((played, "faint"),)
    yield ()
    told = [check for check in summary.checks if verbose or not check.built_in or check.needs_attention]
    yield from _checks(told, verbose=verbose, whole=True)
    if not verbose:
        yield from _guarantees(summary)
    yield ()
    yield from _remarks(shown)


def one_of_several(shown: Shown, *, verbose: int) -> Iterator[Line]:
    """A run among others: one line, and below it what does not hold."""
    summary = shown.summary
    origin = summary.made_from
    name = f"{visible_text(origin.scenario)} · seed {origin.seed}"
    yield (
        (f"{VERDICTS[summary.verdict]:<16}", _tone(summary)),
        (f"{name:<40} {how_many_hold(summary)} · {visible_text(str(shown.folder))}", ""),
    )
    wanted = [check for check in summary.checks if verbose or check.needs_attention]
    yield from _checks(wanted, verbose=verbose)
    yield from _notices(summary)
    if wanted:
        yield ((f"  Reproduce: {visible_text(shown.reproduce)}", "faint"),)


def failures(shown: Shown) -> Iterator[Line]:
    """What `--quiet` leaves: nothing for a run that holds."""
    if shown.summary.verdict in ("holds", "nothing-to-judge") and shown.summary.ended == "completed":
        return
    yield from one_of_several(shown, verbose=0)


def conclusion(runs: Sequence[Shown], verdict: VerdictWord, code: int) -> Iterator[Line]:
    """The last lines: the verdict over everything, where to read on, how to do it again, the exit code."""
    if len(runs) == 1:
        shown = runs[0]
        place = visible_text(str(shown.folder / PAGE))
        yield (
            (f"  {VERDICTS[verdict]:<14}", _tone(shown.summary)),
            (f"  {how_many_hold(shown.summary)} · {place}", ""),
        )
        yield ((f"  Reproduce: {visible_text(shown.reproduce)}        exit {code}", ""),)
        return
    holding = sum(shown.summary.verdict == "holds" for shown in runs)
    yield ()
    yield ((f"{VERDICTS[verdict]:<16}", TONES[verdict]), (f"{holding} of {len(runs)} runs hold        exit {code}", ""))


def _tone(summary: Summary) -> Tone:
    """A broken guarantee is never shown as success, even if the model did not promise it."""
    return "doubt" if summary.broken else TONES[summary.verdict]


def _checks(checks: Sequence[Judged], *, verbose: int, whole: bool = False) -> Iterator[Line]:
    width = min(_WIDEST_NAME, max((len(visible_text(check.id)) for check in checks), default=0))
    for check in checks:
        word = f"  {_SHORT[check.verdict]:<10}  "
        observed = visible_text(check.observed)
        mark = "  (should)" if check.severity == "should" and check.verdict != "holds" else ""
        line = f"  line {check.line}" if check.line and check.verdict != "holds" else ""
        yield (
            (word, TONES[check.verdict]),
            (f"{visible_text(check.id):<{width}}  {observed}", ""),
            (f"{mark}{line}", "faint"),
        )
        if verbose or (whole and check.verdict == "does-not-hold"):
            yield ((f"              required: {visible_text(check.required)}", "faint"),)
        if verbose > 1 and check.why:
            yield ((f"              why: {visible_text(check.why)}", "faint"),)


def _guarantees(summary: Summary) -> Iterator[Line]:
    """Count the built-in guarantees that need no attention."""
    built_in = [check for check in summary.checks if check.built_in]
    holding = sum(check.verdict == "holds" for check in built_in)
    if holding:
        every = "every" if holding == len(built_in) else f"{holding}"
        yield (
            ("  HOLDS       ", "good"),
            (f"… and {every} built-in guarantee{'' if every in ('every', '1') else 's'}", "faint"),
        )
    idle = sum(check.is_idle for check in built_in)
    if idle:
        yield (("              " + terminal_text("idle-guarantees", count=idle), "faint"),)


def _notices(summary: Summary) -> Iterator[Line]:
    for notice in summary.notices:
        yield ((f"  {notice}", "doubt"),)


def _remarks(shown: Shown) -> Iterator[Line]:
    summary = shown.summary
    yield from _notices(summary)
    for caution in (*summary.cautions, summary.note):
        yield ((f"  {caution}", "faint"),)
    if summary.live is not None:
        yield ((f"  {lateness(summary.live)}", "doubt" if summary.live.was_late else "faint"),)
    if summary.ended in ENDED:
        yield ((f"  {ENDED[summary.ended]}", "doubt"),)
    match shown.outcome:
        case "identical":
            yield (("  " + terminal_text("identical-run", folder=visible_text(str(shown.folder))), "faint"),)
        case "replaced":
            yield (("  " + terminal_text("replaced-run", folder=visible_text(str(shown.folder))), "faint"),)
        case "new" | "beside":
            pass
    if summary.differs is not None:
        what = differences(summary.differs.what)
        yield (("  " + terminal_text("beside-run", folder=visible_text(summary.differs.folder), what=what), "faint"),)
    yield ()
