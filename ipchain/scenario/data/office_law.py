"""Reads the legal groups of an office file into a `LegalProfile`. nodes/README.md describes the format.

A missing fact is unknown, not forbidden. `representation` is validated, but no rule uses it.
"""

import re
from collections.abc import Iterator, Mapping
from datetime import date
from enum import Enum
from functools import cache
from typing import Any, Final

from ipchain.names import OfficeId
from ipchain.problems import InvalidValue, Problem
from ipchain.rights.clauses import NEWEST_EDITION
from ipchain.rights.items import FEES
from ipchain.rights.legal_profile import (
    NO_LIMIT,
    NOT_OFFERED,
    Effect,
    Fact,
    Kind,
    LegalProfile,
    LicenceRules,
    MadridRules,
    Opposition,
    OppositionMode,
    OptOut,
    Protection,
    Term,
    TermStart,
    TransferRules,
    Transition,
    UnrecordableLicence,
    path_for,
)
from ipchain.scenario.yaml.forms import Form, Parse, make_choice_parser, not_listed, one_of
from ipchain.scenario.yaml.money import currency
from ipchain.scenario.yaml.tree import MapNode
from ipchain.scenario.yaml.values import calendar_date, legal_term, parse_bool, parse_whole_number, share

_WEEKDAYS: Final = ("monday", "tuesday", "wednesday", "thursday", "friday", "saturday", "sunday")


def _weekend(text: str) -> frozenset[int] | InvalidValue:
    """Read `saturday and sunday` or `none` as `date.weekday` numbers."""
    days = [word for word in text.lower().replace(",", " ").split() if word not in {"and", "none"}]
    if unknown := [day for day in days if day not in _WEEKDAYS]:
        return not_listed(unknown[0], _WEEKDAYS)
    if set(days) == set(_WEEKDAYS):
        return InvalidValue("E302", "an office that is closed on all seven days can take no act", "leave one out")
    return frozenset(map(_WEEKDAYS.index, days))


def _limit(text: str) -> Term | str | InvalidValue:
    """Read a term, or `none` for no limit."""
    return text if text == "none" else legal_term(text)


def _window(text: str) -> Term | str | InvalidValue:
    """Read a term, `no limit` or `not offered`."""
    return text if text in {NO_LIMIT, NOT_OFFERED} else legal_term(text)


def _several(parse: Parse[Any]) -> Parse[tuple[Any, ...]]:
    """Read values with commas between them, or `none`."""

    def read(text: str) -> tuple[Any, ...] | InvalidValue:
        found = () if text == "none" else tuple(parse(one.strip()) for one in text.split(","))
        return next((one for one in found if isinstance(one, InvalidValue)), found)

    return read


_ENDS: Final = ("anniversary", "day-before", "month-end")
_OF_A_DUTY: Final[Mapping[str, Parse[Any]]] = {
    "due": _several(legal_term),
    "runs_from": make_choice_parser(("filing", "registration")),
    "every": legal_term,
    "falls_on": make_choice_parser(_ENDS),
    "while": make_choice_parser(("live", "pending", "protected")),
    "opens": _several(legal_term),
    "plain_for": legal_term,
    "grace": lambda text: Term() if text == "none" else legal_term(text),
    "counts_from": make_choice_parser(("due", "anniversary", "grace-end", "last-day")),
    "amount": _several(parse_whole_number),
    "per_class": _several(parse_whole_number),
    "surcharge": lambda text: share(text) if "%" in text else parse_whole_number(text),
    "surcharge_per_class": _several(parse_whole_number),
    "surcharge_limit": parse_whole_number,
    "surcharge_monthly": parse_bool,
}
_DECIDER: Final = make_choice_parser(("office", "court", "either"))
_RESULT_DAYS: Final = ("start", "request", "decision")
_BEFORE: Final = {"filed_before": TermStart.FILING, "registered_before": TermStart.REGISTRATION}
_OF_OLDER_RIGHTS: Final[Mapping[str, Parse[Any]]] = {
    **dict.fromkeys(("protection.term", "protection.at_least", "protection.most"), legal_term),
    "protection.term_from": one_of(TermStart),
    "protection.ends": make_choice_parser(_ENDS),
    **{f"duties.{name}.due": _OF_A_DUTY["due"] for name in FEES},
}
_DAY: Final = "DAY"

FACTS: Final[Mapping[str, Parse[Any]]] = {
    "calendar.weekend": _weekend,
    "registers.KIND.protection.ends": make_choice_parser((*_ENDS, "year-end")),
    "registers.KIND.kept_by": str,
    "registers.KIND.needs_entry": parse_bool,
    "registers.KIND.excludes_others": parse_bool,
    "registers.KIND.transferable": parse_bool,
    "registers.KIND.licensable": parse_bool,
    "registers.design.deferment": legal_term,
    "registers.KIND.protection.renewal_opens": legal_term,
    "madrid.member": parse_bool,
    "pct.member": parse_bool,
    "pct.national_phase": legal_term,
    "hague.member": parse_bool,
    "hague.refusal_months": parse_whole_number,
    "registers.trade-mark.challenges.non-use.after": legal_term,
    "registers.trade-mark.challenges.non-use.runs_from": make_choice_parser(("registration", "opposition-end")),
    "registers.trade-mark.challenges.non-use.decider": _DECIDER,
    "registers.trade-mark.challenges.non-use.counts_from": make_choice_parser((*_RESULT_DAYS, "period-end")),
    "registers.trade-mark.challenges.non-use.stays_surrender": parse_bool,
    "registers.KIND.challenges.invalidity.after_opposition": parse_bool,
    "registers.KIND.challenges.invalidity.after_end": parse_bool,
    "registers.KIND.challenges.invalidity.absolute_within": _limit,
    "registers.KIND.challenges.opposition.counts_from": make_choice_parser(_RESULT_DAYS),
    **{
        f"registers.KIND.challenges.{ground}.{key}": parse
        for ground in ("invalidity", "title")
        for key, parse in (("within", _limit), ("decider", _DECIDER), ("counts_from", make_choice_parser(_RESULT_DAYS)))
    },
    **{
        f"registers.KIND.consent.{act}.{whose}": parse_bool
        for act in ("assign", "license", "exclusive_license", "pledge", "surrender")
        for whose in ("co_owners", "pledgees", "licensees")
    },
    "registers.KIND.rank.knowledge_counts": parse_bool,
    "registers.KIND.rank.unrecordable_binds": parse_bool,
    "registers.KIND.rank.pledge_effect": one_of(Effect),
    "registers.trade-mark.rank.move_together": parse_bool,
    "fees.currency": currency,
    **{f"registers.KIND.duties.{name}.{key}": parse for name in FEES for key, parse in _OF_A_DUTY.items()},
    **{
        f"licence.{key}_by_kind.KIND": parse_bool
        for key in ("recordable", "exclusivity_blocks", "partial_territory", "partial_goods", "sublicence")
    },
    "transfer.partial_goods_by_kind.KIND": parse_bool,
    "transfer.record_within_by_kind.KIND": legal_term,
    "registers.KIND.royalties.shared": parse_bool,
    "registers.KIND.royalties.after_end": parse_bool,
    "registers.KIND.protection.at_least": legal_term,
    **{f"registers.KIND.{key}.{_DAY}.{path}": parse for key in _BEFORE for path, parse in _OF_OLDER_RIGHTS.items()},
    "registers.KIND.restoration.within": _window,
    "registers.KIND.restoration.runs_from": make_choice_parser(("due", "anniversary", "last-day")),
    "registers.KIND.restoration.falls_on": make_choice_parser(("month-end",)),
    "registers.KIND.restoration.priority": _window,
    "registers.KIND.restoration.priority_request": _window,
    **{f"{route}.non_members": lambda text: frozenset(text.replace(",", " ").split()) for route in ("madrid", "hague")},
}
"""The facts of the editions since 2027-01, each with the reader of its value. `KIND` stands for every kind of right.

`DAY` stands for any date. All are optional. Rules read them with `OfficeLaw.value`, reports with `LegalProfile.fact`.
"""

FACT_PATHS: Final = {path_for(path, kind): parse for path, parse in FACTS.items() for kind in Kind}


def came_with_2027(path: str) -> bool:
    """True for the path of a fact that the editions before 2027-01 lack."""
    return _general(path) in FACT_PATHS


def _general(path: str) -> str:
    return re.sub(r"(?<=_before\.)[^.]+", _DAY, path) if "_before." in path else path


_KINDS: Final = tuple(kind.value for kind in Kind)
_GROUPS: Final[Mapping[str, tuple[str, ...]]] = {
    "": ("registers", "licence", "transfer", "madrid", "representation"),
    "registers": _KINDS,
    **{f"registers.{kind}": ("opposition", "protection") for kind in _KINDS},
    **{f"registers.{kind}.opposition": ("mode", "window") for kind in _KINDS},
    **{f"registers.{kind}.protection": ("term", "term_from", "renewable", "grace", "most") for kind in _KINDS},
    "registers.trade-mark": ("opposition", "protection", "examination"),
    "registers.trade-mark.examination": ("earlier_marks",),
    "licence": (
        "recordable", "effect", "exclusivity_blocks", "partial_territory", "sublicence", "unrecordable",
        "partial_goods", "effect_by_kind",
    ),
    "transfer": ("effect", "partial_goods", "record_within", "effect_by_kind"),
    "madrid": ("refusal_months", "opposition_after_18", "ib_licence_effect", "ib_licence_opt_out"),
    "representation": ("required_if",),
}  # fmt: skip
"""The groups and keys that all editions have."""


@cache
def _keys(group: str) -> tuple[str, ...]:
    """All keys of the group with this path."""
    prefix = f"{group}." if group else ""
    further = (path.removeprefix(prefix).partition(".")[0] for path in FACT_PATHS if path.startswith(prefix))
    return tuple(dict.fromkeys((*_GROUPS.get(group, ()), *further)))


LAW_KEYS: Final = _keys("")


class _Represented(Enum):
    """Who needs a local representative."""

    NON_RESIDENT = "non_resident"
    NON_EEA = "non_eea"
    ON_REFUSAL = "on_refusal"


def legal_profile(office: OfficeId, file: Form, edition: str = NEWEST_EDITION) -> LegalProfile | None:
    """The law of an office file; None if a group is wrong, and the form's problems say how."""
    registers = file.part("registers", _KINDS)
    opposition: dict[Kind, Opposition] = {}
    protection: dict[Kind, Protection] = {}
    earlier_marks = None
    for kind in Kind if registers else ():
        path = f"registers.{kind.value}"
        kept = registers.part(kind.value, _keys(path), needed=False) if registers else None
        if kept:
            if kind is Kind.TRADE_MARK and (
                group := kept.part("examination", _keys(f"{path}.examination"), needed=False)
            ):
                earlier_marks = group.fact("earlier_marks", parse_bool)
            opposed, protected = _opposition(kept, path), _protection(kept, path)
            if opposed and protected:
                opposition[kind], protection[kind] = opposed, protected
    licence, transfer, madrid = _licence(file), _transfer(file), _madrid(file)
    if represented := file.part("representation", _keys("representation"), needed=False):
        represented.fact("required_if", one_of(_Represented))
    facts = dict(_facts_below(file, ""))
    if licence is None or transfer is None:
        return None
    kinds = tuple(kind for kind in Kind if kind in protection)
    common = office, kinds, opposition, protection, licence, transfer, madrid, earlier_marks
    return LegalProfile(*common, facts=facts, transitions=_transitions(facts)).under(edition)


def _facts_below(group: Form, path: str) -> Iterator[tuple[str, Fact[Any]]]:
    """Read the facts of `FACTS` in a group and below it."""
    for key in _keys(_general(path)):
        below, node = f"{path}.{key}".lstrip("."), group.node.get(key)
        if node is None:
            continue
        if parse := FACT_PATHS.get(_general(below)):
            if fact := group.fact(key, parse):
                yield below, fact
        elif key in _BEFORE:
            yield from _facts_by_day(group, key, below)
        elif below in _GROUPS:  # its own reader has reported its mistakes
            if isinstance(node, MapNode):
                yield from _facts_below(Form(node, f"'{key}'", node.spot, group.problems), below)
        elif (keys := _keys(_general(below))) and (part := group.part(key, keys)):
            yield from _facts_below(part, below)


def _facts_by_day(kept: Form, key: str, path: str) -> Iterator[tuple[str, Fact[Any]]]:
    """Read a group whose keys are dates."""
    node = kept.node.get(key)
    days = [entry.key for entry in node.entries] if isinstance(node, MapNode) else []
    group = kept.part(key, [day.text for day in days])
    for day in days:
        if isinstance(read := calendar_date(day.text), InvalidValue):
            kept.problems.append(Problem(read.code, day.spot, read.message, read.note))
        elif group and (part := group.part(day.text, _keys(f"{path}.{_DAY}"))):
            yield from _facts_below(part, f"{path}.{read}")


def _transitions(facts: Mapping[str, Fact[Any]]) -> tuple[Transition, ...]:
    found: dict[tuple[Kind, TermStart, date], dict[str, Fact[Any]]] = {}
    for path, fact in facts.items():
        if "_before." in path:
            _, kind, key, day, below = path.split(".", 4)
            found.setdefault((Kind(kind), _BEFORE[key], date.fromisoformat(day)), {})[below] = fact
    newest_first = sorted(found, key=lambda when: (when[2], when[1].value, when[0].value), reverse=True)
    return tuple(Transition(*when, found[when]) for when in newest_first)


def _opposition(kept: Form, path: str) -> Opposition | None:
    group = kept.part("opposition", _keys(f"{path}.opposition"))
    mode = group.fact("mode", one_of(OppositionMode)) if group else None
    if group is None or mode is None:
        return None
    has_window = mode.value is not OppositionMode.NONE
    window = group.fact("window", legal_term, needed=has_window and kept.node.get("kept_by") is None)
    if window and not has_window:
        spot = group.node.entries[-1].key.spot
        group.problems.append(Problem("E209", spot, "where nothing can be opposed there is no window", "take it away"))
    return Opposition(mode, window)


def _protection(kept: Form, path: str) -> Protection | None:
    group = kept.part("protection", _keys(f"{path}.protection"))
    if group is None:
        return None
    renewable = group.fact("renewable", parse_bool)
    grace = group.fact("grace", legal_term, needed=False)
    most = group.fact("most", legal_term, needed=False)
    term_from = group.fact("term_from", one_of(TermStart), needed=False)
    can_end_at_once = term_from is not None and term_from.value is TermStart.PUBLICATION
    term = group.fact("term", lambda text: Term() if can_end_at_once and text == "0 days" else legal_term(text))
    return Protection(term, renewable, grace, most, term_from) if term and renewable else None


def _licence(file: Form) -> LicenceRules | None:
    group = file.part("licence", _keys("licence"))
    if group is None:
        return None
    recordable = group.fact("recordable", parse_bool)
    effect = group.fact("effect", one_of(Effect))
    blocks = group.fact("exclusivity_blocks", parse_bool)
    partial = group.fact("partial_territory", parse_bool, needed=False)
    sublicence = group.fact("sublicence", parse_bool, needed=False)
    goods = group.fact("partial_goods", parse_bool, needed=False)
    if recordable is None or effect is None or blocks is None:
        return None
    sorts = _unrecordable(group)
    return LicenceRules(recordable, effect, blocks, partial, sublicence, sorts, goods, _effect_by_kind(group))


def _unrecordable(licence: Form) -> tuple[Fact[UnrecordableLicence], ...]:
    """The sorts of licence that the register refuses, by kind of right: `patent: {value: non-exclusive, ...}`."""
    group = licence.part("unrecordable", [kind.value for kind in Kind], needed=False)
    if group is None:
        return ()
    facts = (group.fact(kind.value, _sort_of(kind), needed=False) for kind in Kind)
    return tuple(fact for fact in facts if fact is not None)


def _sort_of(kind: Kind) -> Parse[UnrecordableLicence]:
    word = make_choice_parser(("exclusive", "non-exclusive"))

    def parse(text: str) -> UnrecordableLicence | InvalidValue:
        read = word(text)
        return read if isinstance(read, InvalidValue) else UnrecordableLicence(kind, exclusive=read == "exclusive")

    return parse


def _effect_by_kind(rules: Form) -> Mapping[Kind, Fact[Effect]]:
    """The kinds of right for which the effect is another one: `patent: {value: constitutive, ...}`."""
    group = rules.part("effect_by_kind", [kind.value for kind in Kind], needed=False)
    if group is None:
        return {}
    facts = ((kind, group.fact(kind.value, one_of(Effect), needed=False)) for kind in Kind)
    return {kind: fact for kind, fact in facts if fact is not None}


def _transfer(file: Form) -> TransferRules | None:
    group = file.part("transfer", _keys("transfer"))
    if group is None:
        return None
    effect = group.fact("effect", one_of(Effect))
    partial = group.fact("partial_goods", parse_bool, needed=False)
    # Under race-notice everything hangs on this time; elsewhere nothing does.
    within = group.fact("record_within", legal_term, needed=effect is not None and effect.value is Effect.RACE_NOTICE)
    return TransferRules(effect, partial, within, _effect_by_kind(group)) if effect else None


def _madrid(file: Form) -> MadridRules:
    group = file.part("madrid", _keys("madrid"), needed=False)
    if group is None:
        return MadridRules()
    counts = group.fact("ib_licence_effect", parse_bool, needed=False)
    opt_out = group.fact("ib_licence_opt_out", one_of(OptOut), needed=False)
    if opt_out is not None and (counts is None or counts.value):
        spot = group.node.entries[-1].key.spot
        said = "an office opts out only where the entry has no effect"
        group.problems.append(Problem("E209", spot, said, "take it away, or write 'ib_licence_effect: no'"))
    return MadridRules(
        group.fact("refusal_months", parse_whole_number, needed=False),
        group.fact("opposition_after_18", parse_bool, needed=False),
        counts,
        opt_out,
    )
