"""Puts the harmonisation table into words, for the terminal, the briefing, the workbench and the TSV file."""

import re
from collections import Counter
from collections.abc import Iterable, Iterator, Sequence
from typing import Final, get_args

from msgspec import Struct

from ipchain.foundation.names import OfficeId
from ipchain.foundation.trace import EffectShown
from ipchain.report.tables import Column, Table, encode_tsv
from ipchain.rights.office_law.legal_profile import Confidence, Effect, Kind
from ipchain.scenario.data.offices import load_profile
from ipchain.sentences.catalogue import ENGLISH, Language
from ipchain.sentences.citation import cite_fact
from ipchain.sentences.sentence import Section, Sentence
from ipchain.tools.findings.file import HARMONISATION, HARMONISATION_NUMBER
from ipchain.tools.findings.harmonisation.scenarios import COLUMNS, Case, Verb, format_cell_scenario
from ipchain.tools.findings.harmonisation.search import (
    CLAUSE,
    Amendments,
    Category,
    Cell,
    HarmonisationTable,
    Trial,
)

_say: Final = Section("harmonisation")
_TERRITORIES: Final = Section("territories")
_CONFIDENCE: Final = Section("legal")

_DEALING_BY_TOPIC: Final = {
    "transfer.effect": "assign",
    "licence.effect": "license",
    "rank.exclusive_licence_effect": "license",
}
_TSV_COLUMNS: Final = (
    *("office", "territory", "kind", "dealing", "amendment", "binds", "prevails", "binds-with-clause"),
    *("prevails-with-clause", "madrid", "rules", "verified", "missing", "notice"),
)


class LocalizedRule(Struct, frozen=True):
    """A rule of today's law with its citation. `doubt` names its confidence, and is empty if it is verified."""

    text: str
    doubt: str


class LocalizedTrial(Struct, frozen=True):
    """What becomes of a dealing under one set of amendments."""

    label: str
    outcome: str
    is_assumed: bool


class LocalizedCell(Struct, frozen=True, kw_only=True):
    """One cell. `label` is what the table shows, and `summary` the same in a sentence. `scenario` is a whole file."""

    name: str
    title: str
    category: Category
    label: str
    summary: str
    rules: tuple[LocalizedRule, ...]
    trials: tuple[LocalizedTrial, ...]
    missing: str
    madrid: str
    scenario: str


class LocalizedRow(Struct, frozen=True):
    """An office, with a cell for each of `COLUMNS`; None where it keeps no such register."""

    office: OfficeId
    territory: str
    cells: tuple[LocalizedCell | None, ...]


class LegendEntry(Struct, frozen=True):
    """A category with its label, the lines that explain it, and the number of its cells."""

    category: Category
    label: str
    lines: tuple[str, ...]
    count: int


class Note(Struct, frozen=True):
    """A paragraph beside the table."""

    title: str
    text: str


class LocalizedTable(Struct, frozen=True, kw_only=True):
    """The whole finding, ready to display. Each of the `kinds` heads one column for each of the `dealings`."""

    id: str
    number: int
    question: str
    headline: str
    claim: str
    definition: str
    legend: tuple[LegendEntry, ...]
    kinds: tuple[str, ...]
    dealings: tuple[str, ...]
    rows: tuple[LocalizedRow, ...]
    key: str
    method: str
    madrid: Note
    risks: Note
    unverified: Note
    unverified_rules: tuple[str, ...]
    caveat: str


def localize_table(table: HarmonisationTable, language: Language) -> LocalizedTable:
    """Put the table into words. Every count is taken from its cells."""
    cells = table.cells
    counts = Counter(cell.category for cell in cells)
    binding_count = sum(cell.get_trial(()).binds.has_effect == "yes" for cell in cells)
    unverified_count = sum(not _is_verified(cell, language) for cell in cells)
    unverified_rules = _list_unverified_rules(cells, language)

    def say(key: str, **facts: object) -> str:
        return _say(key, **facts).text(language)

    return LocalizedTable(
        id=HARMONISATION,
        number=HARMONISATION_NUMBER,
        question=say("question"),
        headline=say("headline", count=counts["clause"], total=len(cells)),
        claim=say("claim", count=counts["clause"], total=len(cells)),
        definition=say("definition", count=binding_count),
        legend=tuple(_build_legend(counts, language)),
        kinds=tuple(dict.fromkeys(say(f"kind-{kind.value}") for kind, _ in COLUMNS)),
        dealings=tuple(dict.fromkeys(say(f"column-{verb}") for _, verb in COLUMNS)),
        rows=tuple(_build_rows(cells, language)),
        key=say("key"),
        method=say("method", runs=table.run_count),
        madrid=Note(say("madrid-title"), _join(_describe_madrid(cells), language)),
        risks=Note(say("risks-title"), _join(_describe_risks(cells), language)),
        unverified=Note(
            say("unverified-title"),
            say("unverified", count=unverified_count, total=len(cells), rules=len(unverified_rules)),
        ),
        unverified_rules=unverified_rules,
        caveat=say("caveat"),
    )


def encode_table_as_tsv(table: HarmonisationTable, language: Language) -> bytes:
    """Encode the table for a spreadsheet, with one line for each cell."""
    columns = tuple(Column(_say(f"tsv-{name}").text(language), "text", "") for name in _TSV_COLUMNS)
    rows = tuple(_build_tsv_row(cell, language) for cell in table.cells)
    return encode_tsv(Table(HARMONISATION, "one case", columns, rows))


def _join(sentences: Iterable[Sentence], language: Language) -> str:
    space = Section("language")("space").text(language)
    return space.join(sentence.text(language) for sentence in sentences)


def _name_territory(office: OfficeId) -> str:
    """Name the country or region whose law applies, or else the office."""
    return _TERRITORIES[office] if office in _TERRITORIES else load_profile(office).name


def _localize_territory(office: OfficeId, language: Language) -> str:
    return _say("territory", name=_name_territory(office)).text(language)


def _format_amendments(amendments: Amendments) -> str:
    return " + ".join(amendments)


# ---- beside the table ------------------------------------------------------------------------------


def _build_legend(counts: Counter[Category], language: Language) -> Iterator[LegendEntry]:
    for category in get_args(Category):
        if not counts[category]:
            continue
        keys = ("amendment-B", "amendment-C") if category == "more" else (f"legend-{category}",)
        lines = tuple(_say(key).text(language) for key in keys)
        yield LegendEntry(category, _say(f"label-{category}").text(language), lines, counts[category])


def _describe_madrid(cells: Sequence[Cell]) -> Iterator[Sentence]:
    """Say where one entry at WIPO binds third parties today."""
    for verb in get_args(Verb):
        effects = [cell.madrid.has_effect for cell in cells if cell.madrid and cell.case.verb == verb]
        yield _say(f"madrid-{verb}", count=effects.count("yes"), total=len(effects))
        if "unknown" in effects:
            yield _say("madrid-unknown", count=effects.count("unknown"))
    yield _say("madrid-scope")


def _describe_risks(cells: Sequence[Cell]) -> Iterator[Sentence]:
    """Say how far a forged assignment would reach, and how often an earlier buyer would lose.

    The simulator treats a forgery that nobody has noticed as genuine, so the runs of a genuine assignment measure it.
    """
    assignments = [cell for cell in cells if (cell.case.kind, cell.case.verb) == (Kind.TRADE_MARK, "assign")]

    def count_binding(amendments: Amendments) -> int:
        return sum(cell.get_trial(amendments).binds.has_effect == "yes" for cell in assignments)

    yield _say("risk-forgery", count=count_binding(CLAUSE), total=len(assignments), today=count_binding(()))

    amended_cells = [cell for cell in cells if cell.category in {"clause", "more"}]
    yield _say("risk-earlier-buyer", count=sum(cell.get_trial(()).is_outranked for cell in amended_cells))


def _list_unverified_rules(cells: Sequence[Cell], language: Language) -> tuple[str, ...]:
    lines = []
    for cell in cells:
        territory = _name_territory(cell.case.office)
        for rule in _list_rules(cell, language):
            if rule.doubt:
                key = "doubtful-rule" if rule.doubt in rule.text else "unverified-rule"  # the citation may say it
                lines.append(
                    _say(key, territory=territory, kind=cell.case.kind.value, rule=rule.text, doubt=rule.doubt)
                )
    return tuple(dict.fromkeys(line.text(language) for line in lines))


# ---- the cells -------------------------------------------------------------------------------------


def _build_rows(cells: Sequence[Cell], language: Language) -> Iterator[LocalizedRow]:
    """Yield the rows in the order of the territories' English names."""
    cells_by_case = {cell.case: _localize_cell(cell, language) for cell in cells}
    offices = dict.fromkeys(cell.case.office for cell in cells)
    for office in sorted(offices, key=lambda office: _localize_territory(office, ENGLISH).casefold()):
        row = tuple(cells_by_case.get(Case(office, kind, verb)) for kind, verb in COLUMNS)
        yield LocalizedRow(office, _localize_territory(office, language), row)


def _localize_cell(cell: Cell, language: Language) -> LocalizedCell:
    case = cell.case
    subject = {"territory": _name_territory(case.office), "case": _say(f"case-{case.kind.value}-{case.verb}")}
    story_trial = cell.deciding_trial or cell.trials[-1]

    label = _name_result(cell, language)
    if cell.get_trial(()).binds.has_effect == "yes":
        label = f"✓ {label}"
    if not _is_verified(cell, language):
        label += "*"

    return LocalizedCell(
        name=case.name,
        title=_say("cell-title", **subject).text(language),
        category=cell.category,
        label=label,
        summary=_summarize(cell).text(language),
        rules=_list_rules(cell, language),
        trials=tuple(_localize_trial(trial, language) for trial in _list_relevant_trials(cell)),
        missing=_describe_missing_facts(cell, language),
        madrid=_say(f"cell-madrid-{cell.madrid.has_effect}").text(language) if cell.madrid else "",
        scenario=format_cell_scenario(
            case,
            story_trial.amendments,
            title=_say("story-title", **subject).text(language),
            description=_say("story-description").text(language),
        ),
    )


def _name_result(cell: Cell, language: Language) -> str:
    if cell.category == "more" and cell.deciding_trial:
        return _format_amendments(cell.deciding_trial.amendments)
    return _say(f"label-{cell.category}").text(language)


def _summarize(cell: Cell) -> Sentence:
    if cell.category in {"clause", "more"} and cell.deciding_trial:
        return _say("summary-amended", amendments=_format_amendments(cell.deciding_trial.amendments))
    return _say(f"legend-{cell.category}")


def _list_relevant_trials(cell: Cell) -> list[Trial]:
    """List the sufficient trial with all its parts, and the deciding one. If none is sufficient, list every trial."""
    if cell.sufficient_trial is None:
        return list(cell.trials)
    amendments = set(cell.sufficient_trial.amendments)
    return [trial for trial in cell.trials if set(trial.amendments) <= amendments or trial is cell.deciding_trial]


def _localize_trial(trial: Trial, language: Language) -> LocalizedTrial:
    label = _say("with", amendments=_format_amendments(trial.amendments)) if trial.amendments else _say("today")
    return LocalizedTrial(label.text(language), _describe_outcome(trial).text(language), bool(trial.amendments))


def _describe_outcome(trial: Trial) -> Sentence:
    if trial.binds.has_effect == "yes":
        return _say(f"outcome-prevails-{trial.prevails.has_effect}")
    if trial.binds.has_effect == "unknown":
        return _say("outcome-unknown")
    return _say("outcome-outranked" if trial.is_outranked else "outcome-not-binding")


def _is_verified(cell: Cell, language: Language) -> bool:
    return not any(rule.doubt for rule in _list_rules(cell, language))


def _list_rules(cell: Cell, language: Language) -> tuple[LocalizedRule, ...]:
    """List the rules on file that the relevant trials used. The rule for the dealing itself comes first."""
    values_by_path: dict[str, str] = {}
    for trial in _list_relevant_trials(cell):
        # A licence that prevails cites only its own rule; the rule on assignments is then among the rival's grounds.
        for effect in (trial.binds, trial.prevails, trial.rival):
            values_by_path.update(_list_grounds_on_file(effect))

    law = load_profile(cell.case.office).legal
    rules = []
    for path, value in values_by_path.items():
        fact = law.fact(path, cell.case.kind)
        assert fact is not None, (cell.case, path)
        text = _say("rule", rule=_describe_rule(path, value), citation=cite_fact(fact)).text(language)
        doubt = "" if fact.confidence is Confidence.VERIFIED else _CONFIDENCE(fact.confidence.value).text(language)
        rules.append(LocalizedRule(text, doubt))
    return tuple(dict.fromkeys(rules))


def _list_grounds_on_file(effect: EffectShown) -> Iterator[tuple[str, str]]:
    """Yield the path and value of each ground that is not assumed.

    A rank always cites the rule on knowledge, but that matters only under a rule on third parties.
    """
    rules = {(_find_topic(path), value) for path, value, *_ in effect.grounds}
    is_knowledge_relevant = ("transfer.effect", Effect.THIRD_PARTY.value) in rules
    for path, value, _, _, confidence, _ in effect.grounds:
        if confidence == Confidence.ASSUMED.value:
            continue
        if is_knowledge_relevant or _find_topic(path) != "rank.knowledge_counts":
            yield path, value


def _find_topic(path: str) -> str:
    """Remove the kind of right from a path: `transfer.effect_by_kind.patent` gives `transfer.effect`."""
    return re.sub(r"^registers\.[\w-]+\.|_by_kind\..*", "", path)


def _describe_rule(path: str, value: str) -> Sentence:
    topic = _find_topic(path)
    if topic in _DEALING_BY_TOPIC:
        return _say(f"rule-{value}", dealing=_say(f"dealing-{_DEALING_BY_TOPIC[topic]}"))
    if topic == "transfer.record_within":
        return _say("rule-record-within", term=value)
    key = f"rule-{topic.rpartition('.')[2]}-{value}"
    return _say(key) if key in _say else _say("rule-other", path=path, value=value)


def _describe_missing_facts(cell: Cell, language: Language) -> str:
    """Name the facts that would decide a cell that is not known, and what is enough anyway. Else empty."""
    trial = cell.deciding_trial
    if trial is None or not trial.is_undecided:
        return ""

    facts: list[str] = []
    for _, path in (*trial.binds.missing_facts, *trial.prevails.missing_facts):
        topic = _find_topic(path)
        key = f"missing-{_DEALING_BY_TOPIC.get(topic) or topic.rpartition('.')[2]}"
        facts.append(_say(key) if key in _say else path)
    sentences = [_say("missing", facts=tuple(dict.fromkeys(facts)))] if facts else []
    if cell.sufficient_trial:
        sentences.append(_say("upper-bound", amendments=_format_amendments(cell.sufficient_trial.amendments)))
    return _join(sentences, language)


def _build_tsv_row(cell: Cell, language: Language) -> tuple[str, ...]:
    def say(key: str) -> str:
        return _say(key).text(language)

    effects: list[str] = []
    for amendments in ((), CLAUSE):
        trial = cell.get_trial(amendments)
        effects += (say(f"tsv-{trial.binds.has_effect}"), say(f"tsv-{trial.prevails.has_effect}"))

    madrid_effect = say(f"tsv-{cell.madrid.has_effect}") if cell.madrid else ""
    rules = " ".join(rule.text for rule in _list_rules(cell, language))
    verified = say("tsv-yes" if _is_verified(cell, language) else "tsv-no")
    return (
        cell.case.office,
        _localize_territory(cell.case.office, language),
        say(f"kind-{cell.case.kind.value}"),
        say(f"column-{cell.case.verb}"),
        _name_result(cell, language),
        *effects,
        madrid_effect,
        rules,
        verified,
        _describe_missing_facts(cell, language),
        say("tsv-simulated"),
    )
