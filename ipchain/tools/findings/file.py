"""The format of `scenarios/findings.yaml`, which states the project's findings (docs/evidence/findings.md).

Its texts and figures contain no literal numbers. They refer to named values, and each value says which runs reproduce
it, so that `ipchain.tools.findings.check` can verify it. Texts are English; `translations/zh/findings.txt` has their
Chinese.

A text names a value in braces, as in `{by_entry} rights lapse`, and `runs` says where that value comes from:

    runs:
      - run: renewal-storm
        vary: {leader: all, protocol: [raft, hub], faults.leader-stops.at: [19 s, 20 s 500 ms]}
        values:
          by_entry: {is: 55, ask: {metric: lapsed_by_delay}, between: [1, 300]}

`vary` lists the arbitrary choices on which the claim must not depend. If a variation contradicts a value, put the
condition into the claim, narrow `vary`, and add the counter-example as a run.

The rows of a figure may differ only in what the claim names. `compares` maps those words to their settings, as in
`{the timeout: [consensus.settings.propose_timeout_us]}`, and a test compares this with the scenarios behind the rows.

No test can tell whether a claim says more than its values, so reread the texts when one changes, and run `make docs`.
"""

import re
import shlex
from collections.abc import Iterator, Mapping
from fractions import Fraction
from functools import cache
from itertools import count
from typing import Final, Literal, NamedTuple

import msgspec
from msgspec import Struct, field

from ipchain.errors import UsageError
from ipchain.foundation.names import DAY, SECOND
from ipchain.scenario.files import find_shipped_folder
from ipchain.scenario.settings import strip_positions
from ipchain.scenario.yaml.tree import read_tree
from ipchain.sentences.amounts import translate_units
from ipchain.sentences.catalogue import Language
from ipchain.sentences.translation import translate_text

Stream = Literal["regulation", "governance", "technical-standards", "use-cases"]
Tone = Literal["good", "plain", "doubt", "bad"]

FILE_NAME: Final = "findings.yaml"
HARMONISATION: Final = "harmonisation"
"""The id of the one finding that is computed from runs, and not stated in the file."""
HARMONISATION_NUMBER: Final = 13
"""Scripts name it by this number, so the findings of the file skip it."""

Choices = dict[str, Literal["all"] | tuple[str, ...]]
"""The options for each of `leader`, `protocol`, or a path as `--set` takes it. Only the first two can be `all`."""
LEADER: Final = "leader"
PROTOCOL: Final = "protocol"
_KEYS_BY_CHOICE: Final = {LEADER: {LEADER, "first_leader"}, PROTOCOL: {PROTOCOL}, "timing": {"at"}}

PLACEHOLDER: Final = re.compile(r"\{(\w+)\}")
"""A reference to a named value in a text, such as `{wait}`."""

_NUMBER: Final = re.compile(r"(?P<digits>\d[\d,]*(?:/\d+|\.(?P<decimals>\d+))?)(?: (?P<unit>\S+))?")
_UNITS: Final[Mapping[str | None, Fraction | int]] = {
    None: 1, "%": Fraction(1, 100), "s": SECOND, "min": 60 * SECOND, "h": 3600 * SECOND, "days": DAY,
    "B": 1, "kB": 1000, "MB": 1000**2, "GB": 1000**3,
}  # fmt: skip


class ParsedNumber(NamedTuple):
    """A parsed number such as `31.5 %`. `size` is in the units of a run: microseconds, bytes, or shares of 1."""

    size: Fraction
    unit: str | None
    decimals: int | None
    """None for a fraction such as 2/3, which is exact."""

    def format_in_same_unit(self, size: Fraction) -> str:
        """Format another size in this number's unit, rounded to the same number of decimals."""
        scaled = size / _UNITS[self.unit]
        digits = str(scaled) if self.decimals is None else f"{float(round(scaled, self.decimals)):,.{self.decimals}f}"
        return f"{digits} {self.unit}" if self.unit else digits


def parse_number(text: str) -> ParsedNumber | None:
    """Parse a number with an optional unit. None if the text is not a number, or its unit is unknown."""
    match = _NUMBER.fullmatch(text)
    if match is None or match["unit"] not in _UNITS:
        return None
    size = Fraction(match["digits"].replace(",", "")) * _UNITS[match["unit"]]
    decimals = None if "/" in text else len(match["decimals"] or "")
    return ParsedNumber(size, match["unit"], decimals)


class ValueSource(Struct, frozen=True, kw_only=True, forbid_unknown_fields=True, omit_defaults=True):
    """Where in a run a value is read. Exactly one field is set.

    The source is the answer to a question (`ask`), the effect of changing a key (`but_for`), the verdict on an
    expectation (`expect`), the outcome of a `step`, the start of a `fault`, or a dotted path into the scenario
    (`story`).

    `StatedValue.pick` selects the source's `value` by default, or one of these, with dots between names:

    - `ask`: `said.SENTENCE.FACT`, a number in the grounds; `but_for.value`
    - `but_for`: `finding`; the scenario itself must list the change
    - `expect`: `said.SENTENCE.FACT`
    - `step`: the times `due`, `decided` and `waited`
    - `fault`: `ended`, `offices`
    """

    ask: dict[str, str | dict[str, str]] | None = None
    but_for: str = ""
    expect: str = ""
    step: str = ""
    fault: str = ""
    story: str = ""


class StatedValue(ValueSource, frozen=True, kw_only=True, omit_defaults=True):
    """A stated value, and how to compute it from the runs.

    `is` states a word, or a number with an optional unit from `_UNITS`. The result is rounded to as many decimals as
    that number has; a fraction such as 2/3 is exact.

    `pick` selects a field of the source. `count` counts its elements that equal a word, and `names` lists them. `runs`
    counts the runs with a given result; `mean`, `lowest` and `highest` aggregate them. Without any of these four, every
    run must give the stated value. For `count` and `runs`, the word `all` counts everything.

    `interval` states the 95 % interval of a `mean`, as a comparison computes it. Texts name it `NAME_interval`.

    A variation must give the stated value too, or one `between` two bounds. A `mean` is compared over at least as many
    runs as the stated one, and no run may pass a `lowest` or `highest`. An `incidental` value, such as a time that only
    places a bar in the figure, supports no claim and may change.
    """

    stated: str = field(name="is")
    pick: str = ""
    count: str = ""
    names: str = ""
    runs: str = ""
    mean: bool = False
    interval: str = ""
    lowest: bool = False
    highest: bool = False
    between: tuple[str, str] | None = None
    incidental: bool = False

    def __post_init__(self) -> None:
        if sum(bool(getattr(self, key)) for key in ValueSource.__struct_fields__) != 1:
            raise ValueError(f"a value needs exactly one of {', '.join(ValueSource.__struct_fields__)}")
        if self.count and self.names:
            raise ValueError("a value takes either count or names")
        if sum((bool(self.runs), self.mean, self.lowest, self.highest)) > 1:
            raise ValueError("a value takes either runs, mean, lowest or highest")
        if self.interval and not (self.mean and parse_number(self.stated)):
            raise ValueError("a value with 'interval' is a number, and a mean")
        if self.between and not all(map(parse_number, (self.stated, *self.between))):
            raise ValueError("a value with 'between' is a number, and so are its bounds")

    @property
    def is_checked_in_variations(self) -> bool:
        """False also for a count of runs, which depends on how many variations there are."""
        return not (self.incidental or self.runs)

    @property
    def source(self) -> ValueSource:
        """The source alone, without the stated value and the way to compute it."""
        return ValueSource(**{key: getattr(self, key) for key in ValueSource.__struct_fields__})


class RunCase(Struct, frozen=True, kw_only=True, forbid_unknown_fields=True):
    """Settings that only make sense together, such as a number of offices and a partition of them."""

    overrides: tuple[str, ...] = field(name="set", default=())
    where: dict[str, str] = {}


class FindingRuns(Struct, frozen=True, kw_only=True, forbid_unknown_fields=True):
    """Runs of one scenario, and the values that are read from them.

    `run` names a shipped scenario, and `set`, `where` and `seeds` are the flags of `ipchain run`.

    The stated values come from every combination of one of the `cases` with the options under `each`. `vary` lists
    the author's arbitrary choices, on which the values must not depend; the seed is always one of them.
    """

    run: str
    overrides: tuple[str, ...] = field(name="set", default=())
    where: dict[str, str] = {}
    seeds: str = ""
    each: Choices = {}
    vary: Choices = {}
    values: dict[str, StatedValue]
    cases: tuple[RunCase, ...] = ()

    def __post_init__(self) -> None:
        for key, options in (self.each | self.vary).items():
            if not options or (options == "all" and key not in {LEADER, PROTOCOL}):
                raise ValueError(f"'{key}' needs a list of options")

    def format_command(self) -> str:
        """Format the command for these runs. It ignores `cases`, `each` and `vary`, so expand them first."""
        arguments = ["ipchain", "run", self.run]
        for override in self.overrides:
            arguments += ("--set", override)
        for axis, variant in self.where.items():
            arguments += ("--where", f"{axis}={variant}")
        if self.seeds:
            arguments += ("--seeds", self.seeds)
        return shlex.join(arguments)


class Ratio(Struct, frozen=True, kw_only=True, forbid_unknown_fields=True):
    """The value named by `of`, divided by that named by `to`, before either is rounded."""

    stated: str = field(name="is")
    of: str
    to: str


class StateSpan(Struct, frozen=True, kw_only=True, forbid_unknown_fields=True):
    """A state on a timeline, from the value named by `since` (or from the start) until the next span begins."""

    since: str = ""
    label: str
    tone: Tone = "plain"


class FigureRow(Struct, frozen=True, kw_only=True, forbid_unknown_fields=True):
    """One row of a figure. `value`, `of` and `mark` are names of values; `cells` are the texts in a table's row.

    If the cells are in words, `cell_values` names the value that each of them reports.
    """

    label: str
    note: str = ""
    tone: Tone = "plain"
    value: str = ""
    of: str = ""
    mark: str = ""
    spans: tuple[StateSpan, ...] = ()
    cells: tuple[str, ...] = ()
    cell_values: tuple[str, ...] = ()


class FindingFigure(Struct, frozen=True, kw_only=True, forbid_unknown_fields=True):
    """A small chart or table. Its `kind` decides what each row shows.

    - `offices`: a circle for each office of `of`, filled for those of `value`
    - `dots`: `of` dots, of which `value` are filled
    - `bars`: a bar from 0 to `value`
    - `shares`: `value` as a part of `of`, with a line at `mark`
    - `times`: its `spans`, on an axis between the values that `since` and `until` name
    - `table`: its `cells`, one for each of `columns`
    """

    kind: Literal["offices", "dots", "bars", "shares", "times", "table"]
    title: str = ""
    since: str = ""
    until: str = ""
    columns: tuple[str, ...] = ()
    rows: tuple[FigureRow, ...]

    def __post_init__(self) -> None:
        if any(len(row.cells) != len(self.columns) for row in self.rows):
            raise ValueError("each row needs one of 'cells' for each of 'columns'")
        if any(len(row.cell_values) not in {0, len(row.cells)} for row in self.rows):
            raise ValueError("a row with 'cell_values' needs one for each of its 'cells'")


class Finding(Struct, frozen=True, kw_only=True, forbid_unknown_fields=True):
    """One claim, with the evidence and the runs that support it.

    `claim` is one sentence that says no more than the runs show. `gist` explains it in the workbench and the briefing,
    to a reader who does not know the scenario, and `evidence` is a paragraph for the terminal. `limit` says where the
    evidence ends, and `decide` which question it raises; `leads_to` names the finding that pursues that question. The
    file lists findings by `stream`.

    `compares` maps words of the claim to the settings that they name, as dotted paths into the loaded scenario, where
    `*` stands for one id. A test checks that the figure's rows differ in nothing else.

    `by_formula` has the values that no run gives. A test derives each from the scenario's settings.
    """

    id: str
    stream: Stream
    claim: str
    gist: str
    evidence: str
    limit: str
    decide: str
    figure: FindingFigure
    runs: tuple[FindingRuns, ...]
    ratios: dict[str, Ratio] = {}
    by_formula: dict[str, str] = {}
    leads_to: Literal["", "harmonisation"] = ""
    compares: dict[str, tuple[str, ...]] = {}
    in_briefing: bool = True

    def __post_init__(self) -> None:
        names = [name for runs in self.runs for name in runs.values]
        names += (*self.ratios, *self.by_formula)
        if duplicate_names := [name for name in names if names.count(name) > 1]:
            raise ValueError(f"'{self.id}' has two values named '{duplicate_names[0]}'")
        stated_values = self.stated_values
        if unknown_names := [name for name in self._list_used_names() if name and name not in stated_values]:
            raise ValueError(f"'{self.id}' has no value named '{unknown_names[0]}'")
        if missing_words := [words for words in self.compares if words not in self.claim]:
            raise ValueError(f"'{self.id}' compares '{missing_words[0]}', but its claim does not say so")

    @property
    def stated_values(self) -> dict[str, str]:
        """Each value, interval and ratio by name, as the file states it."""
        values = [(name, value) for runs in self.runs for name, value in runs.values.items()]
        intervals = {f"{name}_interval": value.interval for name, value in values if value.interval}
        ratios = {name: ratio.stated for name, ratio in self.ratios.items()}
        return {name: value.stated for name, value in values} | intervals | ratios | self.by_formula

    @property
    def scenarios(self) -> tuple[str, ...]:
        """The scenarios that the finding cites. The figure shows the first."""
        return tuple(dict.fromkeys(runs.run for runs in self.runs))

    @property
    def varied_choices(self) -> tuple[str, ...]:
        """Which of `seed`, `leader`, `protocol` and `timing` the variations change."""
        last_names = {key.rpartition(".")[2] for runs in self.runs for key in runs.each | runs.vary}
        return ("seed", *(choice for choice, names in _KEYS_BY_CHOICE.items() if last_names & names))

    def iter_texts(self) -> Iterator[str]:
        """Yield all texts of the finding, including those of its figure."""
        yield from filter(None, (self.claim, self.gist, self.evidence, self.limit, self.decide, self.figure.title))
        yield from self.figure.columns
        for row in self.figure.rows:
            yield from filter(None, (row.label, row.note, *row.cells, *(span.label for span in row.spans)))

    def fill_placeholders(self, text: str, language: Language) -> str:
        """Return the text in this language, with the stated values in place of their names."""
        values = self.stated_values
        return PLACEHOLDER.sub(
            lambda match: translate_units(values[match[1]], language), translate_text(text, language)
        )

    def _list_used_names(self) -> Iterator[str]:
        for text in self.iter_texts():
            yield from PLACEHOLDER.findall(text)
        yield from (self.figure.since, self.figure.until)
        for row in self.figure.rows:
            yield from (row.value, row.of, row.mark, *row.cell_values, *(span.since for span in row.spans))
        yield from (name for ratio in self.ratios.values() for name in (ratio.of, ratio.to))


class Conclusion(Struct, frozen=True, kw_only=True, forbid_unknown_fields=True):
    """A summary of several findings, which `rests_on` names by id."""

    text: str
    rests_on: tuple[str, ...]


class FindingsFile(Struct, frozen=True, kw_only=True, forbid_unknown_fields=True):
    """The contents of the whole file. `first` is the id of the finding that is shown before the others."""

    warning: str
    conclusions: tuple[Conclusion, ...]
    introduction: str
    not_shown: tuple[str, ...]
    first: str
    findings: tuple[Finding, ...]

    def __post_init__(self) -> None:
        cited_ids = [finding_id for conclusion in self.conclusions for finding_id in conclusion.rests_on]
        omitted_ids = {finding.id for finding in self.findings if not finding.in_briefing}
        for finding_id in (self.first, *cited_ids):
            if finding_id not in self.numbers:
                raise ValueError(f"there is no finding '{finding_id}'")
            if finding_id in omitted_ids:
                raise ValueError(f"the briefing needs '{finding_id}', which is 'first' or supports a conclusion")

    @property
    def numbers(self) -> dict[str, int]:
        """The number of each finding, by id. They follow the order of the file, whichever is shown first."""
        free_numbers = (number for number in count(1) if number != HARMONISATION_NUMBER)
        return {finding.id: next(free_numbers) for finding in self.findings}

    @property
    def total(self) -> int:
        """How many findings there are, with the harmonisation table."""
        return len(self.findings) + 1


def parse_findings(text: str) -> FindingsFile:
    """Parse a findings file. Raises ScenarioError for invalid YAML, and UsageError for a wrong key or value."""
    try:
        return msgspec.convert(strip_positions(read_tree(text, FILE_NAME)), FindingsFile, strict=False)
    except msgspec.ValidationError as error:
        raise UsageError(f"{FILE_NAME}: {error}; ipchain/tools/findings/file.py defines its keys") from None


@cache
def load_shipped_findings() -> FindingsFile:
    """Load the findings that ship with ipchain."""
    return parse_findings((find_shipped_folder("scenarios") / FILE_NAME).read_text(encoding="utf-8"))
