"""Builds the section "The law" of the story screen: the facts that the answer used or lacks, and the assumptions."""

from collections.abc import Iterator, Mapping
from typing import Any, Final, Literal

from msgspec import Struct
from msgspec.structs import replace

from ipchain.foundation.names import OfficeId
from ipchain.report.answers.law_questions import can_assume
from ipchain.report.answers.model import QuestionReply
from ipchain.report.answers.short import format_heading
from ipchain.report.answers.used_law import UsedFact, list_used_facts
from ipchain.rights.legal_effects.legal_effect import COUNTS_AS_NOTICE, COUNTS_AS_RECORDAL
from ipchain.rights.office_law.legal_profile import Confidence, Kind
from ipchain.scenario.checking.unused_facts import explain_unused_fact
from ipchain.scenario.completing.law_points import LawPoint, find_law_point, generalise_path, list_point_paths
from ipchain.scenario.data.assumed_law import ALL_OFFICES
from ipchain.scenario.data.law_editions import resolve_facts
from ipchain.scenario.data.office_law import find_fact_parser
from ipchain.scenario.loading.trees import parse_written_tree
from ipchain.scenario.model import Scenario
from ipchain.scenario.sections.assume import ASSUME, FILE_KEY
from ipchain.scenario.settings import iter_assumed_settings, strip_positions
from ipchain.scenario.yaml.portable import quote_ambiguous_scalars
from ipchain.scenario.yaml.writing import format_yaml_document
from ipchain.sentences.citation import cite_fact
from ipchain.sentences.clauses import as_sentence, make_literal_clause
from ipchain.sentences.localized import LocalizedText
from ipchain.simulator.facts.run_facts import RunFacts

_MAX_ROWS_WITH_HINT: Final = 4
"""Of the assumptions, and of the offices that could accept shared entries. Each hint costs a run."""
_VALUE_SLOT: Final = "{value}"
_KIND_SLOT: Final = "{kind}"
_OFFICE_FILE_HEADER: Final = """\
# The law of {office} as a user stated it. Not a statement by the office, not legal advice, no legal effect.
# Put this file beside a scenario, and write there:  assume: {{{office}: {office}.yaml}}
"""

_State = Literal["on-file", "assumed", "off", "missing"]


class LawRow(Struct, frozen=True, kw_only=True, rename="camel"):
    """One fact at an office, or one assumption. `statement` has the slot `{value}`."""

    offices: str
    """An office, or the key under `assume` as it is written."""
    path: str
    point: str
    kind: str
    state: _State
    statement: LocalizedText
    value: str = ""
    value_text: LocalizedText | None = None
    citation: LocalizedText | None = None
    value_on_file: str = ""
    """The value that holds without this row's assumption, if the office's file gives it."""
    switch: str = ""
    """Empty unless the row is an assumption that the scenario writes."""
    reform: str = ""
    """The reform whose hint says what the opposite value would do."""


class LawView(Struct, frozen=True, kw_only=True, rename="camel"):
    """The rows in the order of their offices, and each office's replies as a file, by its code.

    `reforms` have hints: each is the switch of one assumption, or an override as for `--set`.
    """

    is_changeable: bool = False
    rows: tuple[LawRow, ...] = ()
    reforms: tuple[str, ...] = ()
    office_files: Mapping[str, str] = {}
    kinds: tuple[str, ...] = ()
    """The kinds of the story's rights."""


def describe_law_points() -> list[dict[str, Any]]:
    """Describe each point of law for the page. `KIND` in a path and `{kind}` in a question stand for one of `kinds`."""
    points = []
    for path in list_point_paths():
        point = find_law_point(path)
        kinds = [kind.value for kind in Kind if find_fact_parser(path.replace("KIND", kind.value))]
        if point is None or not kinds or explain_unused_fact(path.replace("KIND", kinds[0]), ()):
            continue
        options = [
            {
                "value": value,
                "text": point.describe_value(value).localize(),
                "reply": format_heading(point.describe_reply(value)),
            }
            for value in point.values.offered
        ]
        question = as_sentence(point._replace(kind=_KIND_SLOT).ask(), "question")
        is_open = point.values.is_open
        points.append(
            {"id": point.id, "path": path, "kinds": kinds, "question": question, "options": options, "isOpen": is_open}
        )
    return points


def build_law_view(run: RunFacts, story: Scenario, reply: QuestionReply) -> LawView:
    """Build the section for the answer `reply`."""
    if not can_assume(run):
        return LawView()

    rows = list(_list_assumption_rows(story))
    for used_fact in list_used_facts(run, reply):
        if not any(_covers(row, used_fact) for row in rows):
            rows += _build_fact_row(run, story, used_fact)
    for office, path in reply.missing_facts:
        if point := find_law_point(path):
            rows.append(_build_row(office, point, "missing"))

    office_ranks: dict[str, int] = {office.code: rank for rank, office in enumerate(story.listed_offices)}
    rows.sort(key=lambda row: (office_ranks.get(row.offices, -1), row.offices, _rank_in_office(row)))
    rows, reforms = _add_reforms(rows)
    kinds = dict.fromkeys(right.kind.value for right in run.law.state.rights.values())
    return LawView(
        is_changeable=True,
        rows=tuple(rows),
        reforms=reforms,
        office_files=dict(_format_office_files(story, rows)),
        kinds=tuple(kinds),
    )


def _rank_in_office(row: LawRow) -> tuple[bool, int, str]:
    point = find_law_point(row.path)
    return row.state == "missing", point.rank if point else 0, row.kind


def _build_row(offices: str, point: LawPoint, state: _State, value: str = "") -> LawRow:
    return LawRow(
        offices=offices,
        path=point.path,
        point=point.id,
        kind=point.kind,
        state=state,
        statement=format_heading(point.state(_VALUE_SLOT)),
        value=value,
        value_text=point.describe_value(value).localize() if value else None,
    )


def _list_assumption_rows(story: Scenario) -> Iterator[LawRow]:
    """Yield a row for each fact that the scenario writes under `assume`, whether or not the answer used it."""
    if ASSUME.name in story.switched_off or not (story.assume or story.switched_off):
        return
    settings = list(iter_assumed_settings(parse_written_tree(story)))
    offices_with_file = {setting.path[1] for setting in settings if setting.path[-1] == FILE_KEY}
    for setting in settings:
        offices = str(setting.path[1])
        point = find_law_point(str(setting.path[-1]))
        if point is None:
            continue
        fact = strip_positions(setting.node)
        fields = fact if isinstance(fact, dict) else {"value": fact}
        office_switch = f"{ASSUME.name}.{offices}"
        switch = office_switch if office_switch in story.switched_off else setting.name

        row = _build_row(offices, point, "off" if switch in story.switched_off else "assumed", str(fields.get("value")))
        yield replace(
            row,
            switch=switch,
            citation=make_literal_clause(str(fields["source"])).localize() if "source" in fields else None,
            value_on_file="" if offices in offices_with_file else _find_value_without_assumption(story, offices, point),
        )


def _find_value_without_assumption(story: Scenario, offices: str, point: LawPoint) -> str:
    """Find the value on file of one office's fact. Empty if there is none, or if another assumption would decide."""
    office = OfficeId(offices)
    if all(member.code != office for member in story.listed_offices):
        return ""
    for assumption in story.assume:
        is_same_point = generalise_path(assumption.path) == generalise_path(point.path)
        is_other_assumption = (assumption.offices, assumption.path) != (office, point.path)
        if assumption.concerns(office) and is_same_point and is_other_assumption:
            return ""
    return _find_value({path: fact[0] for path, fact in resolve_facts(story.law, office).items()}, point.path)


def _find_value(values: Mapping[str, str], path: str) -> str:
    default = "no" if path in {COUNTS_AS_RECORDAL, COUNTS_AS_NOTICE} else ""
    return values.get(path) or values.get(generalise_path(path)) or default


def _covers(row: LawRow, used_fact: UsedFact) -> bool:
    """Return whether an assumption's row already says what holds for this fact."""
    if row.offices != used_fact.office or row.path not in {used_fact.path, generalise_path(used_fact.path)}:
        return False
    return row.state == "assumed" or row.path == COUNTS_AS_RECORDAL


def _build_fact_row(run: RunFacts, story: Scenario, used_fact: UsedFact) -> Iterator[LawRow]:
    """Yield the row of a fact that the answer used, unless it is no point of law."""
    office, path = used_fact
    point = find_law_point(path)
    values = {fact_path: fact[0] for fact_path, fact in resolve_facts(story.law, office).items()}
    values |= {fact.path: fact.value for fact in story.assumed_facts if fact.office == office}
    value = _find_value(values, path)
    if point is None or not value:
        return

    profile = run.all_profiles[office].legal
    fact = profile.fact(path) or profile.fact(generalise_path(path), Kind(point.kind) if point.kind else None)
    is_assumed = fact is not None and fact.confidence is Confidence.ASSUMED
    row = _build_row(office, point, "assumed" if is_assumed else "on-file", value)
    yield replace(row, citation=cite_fact(fact).localize() if fact else None)


def _add_reforms(rows: list[LawRow]) -> tuple[list[LawRow], tuple[str, ...]]:
    """List the reforms that are worth a run, and attach to each row the one for its office alone."""
    reforms = list(dict.fromkeys(row.switch for row in rows if row.switch))[:_MAX_ROWS_WITH_HINT]
    undecided_rows = [row for row in rows if row.path == COUNTS_AS_RECORDAL and row.state == "on-file"]
    if undecided_rows:
        reforms.append(_name_acceptance(ALL_OFFICES))
    if len(undecided_rows) > _MAX_ROWS_WITH_HINT:
        return rows, tuple(reforms)

    reforms += (_name_acceptance(row.offices) for row in undecided_rows)
    rows = [replace(row, reform=_name_acceptance(row.offices)) if row in undecided_rows else row for row in rows]
    return rows, tuple(reforms)


def _name_acceptance(offices: str) -> str:
    return f"{ASSUME.name}.{offices}.{COUNTS_AS_RECORDAL}=yes"


def _format_office_files(story: Scenario, rows: list[LawRow]) -> Iterator[tuple[str, str]]:
    """Yield an office file for each office for which the user has stated a missing fact, or given a citation."""
    for office in story.listed_offices:
        own_rows = (row for row in rows if row.offices == office.code and row.switch and row.state == "assumed")
        if any(row.citation or not row.value_on_file or not office.legal.is_known for row in own_rows):
            yield office.code, format_office_file(story, office.code)


def format_office_file(story: Scenario, office: OfficeId) -> str:
    """Write the facts that the scenario assumes for this office alone as a partial office file."""
    document: dict[str, Any] = {"code": office}
    max_depth = 0
    for assumption in story.assume:
        if assumption.offices != office:
            continue
        keys = assumption.path.split(".")
        group = document
        for key in keys:
            group = group.setdefault(key, {})
        group["value"] = assumption.value
        if assumption.citation:
            group["source"] = assumption.citation
        max_depth = max(max_depth, len(keys))
    return _OFFICE_FILE_HEADER.format(office=office) + quote_ambiguous_scalars(
        format_yaml_document(document, max_depth + 1)
    )
