"""Describes the legal effect of an assignment, licence, pledge or extension under the law of each office.

For example: "in China, the assignment takes effect only on recordal, and CNIPA has not recorded it".
`ipchain.rights.legal_effects.legal_effect` decides the effect, and each `EffectShown` holds its result for one act and
one office.
Three terms describe it, from coarse to fine:

- standing: in effect, ended, without effect, contested or unknown, as against third parties;
- validity: what holds without recordal, such as "between-parties", or "not-passed" if the title has not passed;
- verdict: the most precise word of these that applies. It selects the sentence.

Other terms:

- reason: the code that says why an act has its effect, such as "outranked";
- route: how the act reached the office: by its "own" register, WIPO's "international" one, another office's entry that
  counts as its own ("shared"), or only "elsewhere";
- designation: the protection that an international registration gives at one office;
- part: a right as one office's register holds it;
- one title: all offices share one record of ownership. Otherwise each register has its own;
- a step's line: the one-line result that a report prints for each step of the scenario.
"""

from collections.abc import Collection, Iterator, Mapping, Sequence
from datetime import date
from functools import partial
from typing import Final, NamedTuple

from msgspec.structs import replace

from ipchain.foundation.names import OfficeId
from ipchain.foundation.trace import EffectShown
from ipchain.report.answers.corrections import apply_corrected_assignee
from ipchain.report.answers.effect_sources import cite_effect, find_treaty_article
from ipchain.report.answers.legal_names import (
    Namer,
    describe_place,
    ground_clause,
    name_act,
    name_acts,
    name_all,
    name_law,
    name_place,
    name_with_caveat,
)
from ipchain.report.answers.notice_rule import binds_those_with_notice, has_lost_for_lack_of_notice
from ipchain.report.answers.tags import Tag
from ipchain.report.answers.unverified import effect_is_unverified
from ipchain.report.answers.used_law import REASONS_FOR_LACK_OF_RECORDAL
from ipchain.rights.legal_effects.dealing_law import UNRECORDABLE_BINDS, find_rule
from ipchain.rights.legal_effects.legal_effect import (
    FLAWS,
    INTERNATIONAL_BUREAU,
    Standing,
    classify_standing,
    is_effective_though_unrecordable,
)
from ipchain.rights.office_law.calendar import add_term, find_last_day
from ipchain.rights.office_law.legal_profile import Term
from ipchain.rights.records.parts import RegisterPart
from ipchain.rights.records.settling import find_last_protected_day
from ipchain.scenario.reading.figures import format_legal_term
from ipchain.scenario.sections.steps import Assign, License, Step
from ipchain.scenario.yaml.values import parse_legal_term
from ipchain.sentences.amounts import translate_units
from ipchain.sentences.citation import cite_facts, is_inferred
from ipchain.sentences.clauses import (
    answer_clause,
    describe_reason_code,
    format_date,
    join_clauses,
    join_with_and,
    legal_clause,
    question_clause,
)
from ipchain.sentences.localized import LocalizedText, in_every_language
from ipchain.sentences.sentence import Section, Sentence
from ipchain.simulator.facts.run_facts import RunFacts

_REASONS: Final = Section("law-effects")

_MAX_NAMED_OFFICES: Final = 3
"""A larger group of offices is counted instead of named in a step's line, and cited only if it has one source."""

_ROUTES_OF_RECORDAL: Final = frozenset({"own", "shared"})
"""The routes by which an entry is the office's own recordal."""

_KEY_BY_OPEN_REASON: Final = {
    "time-to-record-runs": "line-time-to-record-runs",
    "time-not-stated": "line-third-parties-unknown",
    "head-licence-unknown": "line-third-parties-unknown",
}
"""The lines for the reasons that leave open only the effect against third parties."""

_Effects = Sequence[EffectShown]


class _Explanation(NamedTuple):
    """What the effects at several offices must have in common to be explained by one clause."""

    reason: str
    special_key: str
    """The key of a sentence that replaces the reason's general one. Empty if there is none."""
    facts: tuple[tuple[str, str], ...]
    """The names and values that the sentence needs."""
    awaits_wipo: bool
    """Whether the missing recordal is WIPO's rather than the office's."""


def classify_effect(effect: EffectShown) -> Standing:
    """Classify an act as in effect, ended, without effect, contested or unknown."""
    return classify_standing(effect.has_effect, effect.reason)


def name_verdict(effect: EffectShown) -> str:
    """Name an act's effect at an office as precisely as is known: its validity, or else its standing.

    A licence or pledge is "not-created" where an assignment is "not-passed". The result is part of sentence keys.
    """
    if effect.reason == "binds-as-non-exclusive":
        return "as-non-exclusive"
    standing = classify_effect(effect)
    if standing not in {"in-effect", "no-effect"} or not effect.validity:
        return standing
    if effect.validity == "not-passed" and effect.verb != "assign":
        return "not-created"
    return effect.validity


def name_verdict_with_rank(run: RunFacts, effect: EffectShown) -> str:
    """Name the verdict, refined by whom the act binds.

    A licence that lost to a rival licence is "outranked", because rank decides only between the two.
    """
    if effect.reason == "licence-outranked":
        return "outranked"
    if effect.reason == "exclusivity-without-consent":
        return "not-exclusive" if effect.validity else "no-effect"
    return "with-notice" if binds_those_with_notice(run, effect) else name_verdict(effect)


def name_headline_verdict(run: RunFacts, effect: EffectShown) -> str:
    """Name the verdict for an answer, which says more than a step's line.

    It says if a rival prevailed for lack of notice, and if a designation ended before it gave any protection.
    """
    if effect.verb == "extend" and classify_effect(effect) == "ended":
        part = _find_part(run, effect)
        return "never-protected" if part and part.has_ended_as_application else "ended"
    if has_lost_for_lack_of_notice(run, effect):
        return "lost-for-lack-of-notice"
    return name_verdict_with_rank(run, effect)


def has_reportable_effect(run: RunFacts, step: str) -> bool:
    """Return whether the act was or will be recorded, or counts in law although it was not."""
    effects = run.law.effects.get(step, ())
    is_entered = run.law.get_contract_outcome(step) not in ("", "refused")
    pending_acts = (run.law.pending_dealings.get(request.id) for request in run.law.list_contract_requests(step))
    is_pending = any(act is not None and not act.refusal for act in pending_acts)
    return any(is_entered or is_pending or counts_without_entry(run, effect) for effect in effects)


def counts_without_entry(run: RunFacts, effect: EffectShown) -> bool:
    """Return whether a dealing matters in law even if no office has entered it.

    An example is the resale by a buyer whose own purchase was never recorded.
    """
    if effect.has_effect == "yes" or effect.reason in {"crossed", "claim-settled"}:
        return True
    binds_parties = effect.validity == "between-parties" and effect.reason in REASONS_FOR_LACK_OF_RECORDAL
    return binds_parties and not run.scenario.has_one_title


def is_refused_at_office(run: RunFacts, effect: EffectShown) -> bool:
    """Return whether an office with its own title has refused the dealing, and has not recorded it by other means."""
    if run.scenario.has_one_title or (effect.entered_on and effect.route in _ROUTES_OF_RECORDAL):
        return False
    outcomes = {run.requests.get_step_or_entry_outcome(request.id) for request in list_competent_requests(run, effect)}
    return outcomes == {"refused"}


def list_competent_requests(run: RunFacts, effect: EffectShown) -> list[Step]:
    """List the requests for a dealing in the registers that count at the effect's office. WIPO's comes first."""
    right = run.law.state.rights.get(effect.right)
    is_designation = right is not None and not right.is_national_at(effect.office)
    registers = (INTERNATIONAL_BUREAU, effect.office) if is_designation else (effect.office,)
    return list(filter(None, (run.law.find_request_at(effect.act, register) for register in registers)))


def find_assignment_at(run: RunFacts, effect: EffectShown) -> Step:
    """Find an assignment as the register of the effect's office has it, after the corrections of its assignee."""
    step = run.steps[effect.act]
    corrected = apply_corrected_assignee(run, next(iter(list_competent_requests(run, effect)), step)).act
    assert isinstance(step.act, Assign), step
    assert isinstance(corrected, Assign), corrected
    return replace(step, act=replace(step.act, assignee=corrected.assignee))


def is_assignment_undone(run: RunFacts, step: Step, office: str = "") -> bool:
    """Return whether the step is an assignment that a decision on the title or a correction has undone.

    The ruling of `office` counts if it has one, and otherwise that of any office.
    """
    effects = run.law.effects.get(step.id, ())
    own_effects = [effect for effect in effects if effect.office == office]
    return any(effect.reason in {"sale-undone", "sale-struck-out"} for effect in own_effects or effects)


def qualify_interest(run: RunFacts, reference: str, office: str, clause: Sentence) -> Sentence:
    """Add to a clause on a recorded pledge that it is contested, has not come into being, or yields to a buyer."""
    effects = [effect for effect in run.law.effects.get(reference, ()) if effect.office == office]
    verdicts = {name_verdict(effect) for effect in effects}
    if "contested" in verdicts:
        return question_clause("contested-burden", burden=clause)
    if "not-created" in verdicts:
        return question_clause("ineffective-burden", burden=clause)
    if any(effect.reason == "outranked" for effect in effects):
        return question_clause("outranked-burden", burden=clause)
    return clause


def explain_effect(run: RunFacts, effects: _Effects, step: Step | None = None) -> Iterator[Sentence]:
    """Explain why an act has effect or not, beginning with the offices where it has none.

    Offices with the same reason share a clause. Pass `step` when answering who owns the right. The clause then names
    the act in full, and says that title has passed where an assignment lacks only the effect against third parties.
    """
    groups: dict[_Explanation, list[EffectShown]] = {}
    for effect in sorted(effects, key=_rank_for_explanation):
        special_key = _find_special_wording(run, effect, is_on_owner=step is not None)
        explanation = _Explanation(effect.reason, special_key, effect.facts, _awaits_wipo(run, effect))
        groups.setdefault(explanation, []).append(effect)

    for (reason, special_key, _, awaits_wipo), group in groups.items():
        offices = [INTERNATIONAL_BUREAU] if awaits_wipo else [effect.office for effect in group]
        arguments = {name: format_traced_fact(run, name, text) for name, text in group[0].facts}
        section = ground_clause if special_key else _REASONS
        clause = section(
            special_key or reason,
            act=run.names.act(step) if step else name_act_briefly(run, group[0]),
            offices=run.names.offices(offices),
            places=_name_jurisdictions(run, name_place, group),
            laws=_name_jurisdictions(run, name_law, group),
            count=len(offices),
            effects=tuple(group),  # for `used_law`
            reason_code=special_key or reason,  # for `scope` and `first_screen`
            **arguments,
        )
        is_decided_by_missing_fact = group[0].missing_facts and group[0].reason != "national-law-decides"
        if len(group) == 1:
            clause = _add_timely_recordal(run, clause, group[0])
        citations = {effect.office: cite_effect(run, effect) for effect in group}
        treaty_article = "; ".join(find_treaty_article(run, effect) for effect in group)
        yield clause if is_decided_by_missing_fact else add_sources(run, clause, citations, treaty_article)


def _rank_for_explanation(effect: EffectShown) -> tuple[bool, bool]:
    """Return a sort key: effective acts come last, and an act that is not made without an entry comes first."""
    is_effective = effect.has_effect == "yes"
    has_other_reason = effect.reason != "not-made-without-entry"
    return is_effective, has_other_reason


def _awaits_wipo(run: RunFacts, effect: EffectShown) -> bool:
    """Return whether the recordal that an assignment lacks here is WIPO's, because it concerns a designation."""
    if effect.verb != "assign" or effect.recorded_at != INTERNATIONAL_BUREAU or effect.entered_on:
        return False
    right = run.law.state.rights.get(effect.right)
    is_designation = right is not None and not right.is_national_at(effect.office)
    return is_designation and effect.reason in REASONS_FOR_LACK_OF_RECORDAL


def add_sources(
    run: RunFacts, clause: Sentence, citations: Mapping[OfficeId, Sentence | None], treaty_article: str = ""
) -> Sentence:
    """Add the offices' citations to a clause that applies to all of these offices.

    - If all offices have the same citation, it is given once.
    - If the citations differ, each names its country.
    - If they differ among more than `_MAX_NAMED_OFFICES` offices, only the inferred citations are given, so that a
      reader does not take an inferred rule for a verified one.
    """
    offices_by_citation: dict[Sentence | None, list[OfficeId]] = {}
    for office, citation in citations.items():
        offices_by_citation.setdefault(citation, []).append(office)
    is_shared = len(offices_by_citation) == 1

    sources = list(cite_facts((), treaty_article))
    for citation, offices in offices_by_citation.items():
        if citation is None:
            continue
        if is_shared:
            sources.append(citation)
        elif len(citations) <= _MAX_NAMED_OFFICES or is_inferred(citation):
            sources.append(ground_clause("source-for", source=citation, places=name_all(run, name_place, offices)))
    return answer_clause("by-sources", clause=clause, sources=join_clauses(sources)) if sources else clause


def _find_special_wording(run: RunFacts, effect: EffectShown, *, is_on_owner: bool) -> str:
    """Find the key of a sentence that is more precise than the general one for the effect's reason.

    - "unrecordable": the act has effect although it cannot be recorded.
    - "without-recordal": a transfer by order or succession, where the general sentence would speak of a contract.
    - "unrecorded-with-notice": an unrecorded act binds its parties, and third parties who know of it.
    - "title-passed", "title-passed-with-notice": an unrecorded assignment binds its parties, and the question is who
      owns the right (`is_on_owner`).

    Return an empty string if the general sentence fits.
    """
    if is_effective_though_unrecordable(effect.reason, (path for path, *_ in effect.grounds)):
        return "unrecordable"

    act = run.steps[effect.act].act if effect.act in run.steps else None
    is_without_contract = isinstance(act, Assign) and (act.ordered or act.inherited)
    if effect.reason == "by-contract" and is_without_contract:
        return "without-recordal"
    if effect.reason != "not-against-others-without-entry" or effect.validity != "between-parties":
        return ""

    has_passed_title = is_on_owner and isinstance(act, Assign)
    if binds_those_with_notice(run, effect):
        return "title-passed-with-notice" if has_passed_title else "unrecorded-with-notice"
    return "title-passed" if has_passed_title else ""


def _add_timely_recordal(run: RunFacts, clause: Sentence, effect: EffectShown) -> Sentence:
    """Add the dates by which an earlier contract met the time limit for recordal, where it prevails over a rival."""
    if effect.reason != "ranks-first" or effect.act not in run.steps:
        return clause
    rivals = run.law.effects.get(dict(effect.facts).get("rival", ""), ())
    is_earlier = any(rival.office == effect.office and effect.contract_on < rival.contract_on for rival in rivals)
    limit = next((value for path, value, *_ in effect.grounds if "record_within" in path), "")
    term = parse_legal_term(limit)
    if not is_earlier or not isinstance(term, Term):
        return clause

    signed_on = date.fromisoformat(effect.contract_on)
    submitted_on = find_day_of_submission(run, effect)
    if submitted_on is None or submitted_on > add_term(signed_on, term):
        return clause
    days = {"day": format_date(submitted_on), "signed": format_date(signed_on)}
    return ground_clause("recorded-in-time", clause=clause, term=format_term(limit), **days)


def find_day_of_submission(run: RunFacts, effect: EffectShown) -> date | None:
    """Find the day from which the act counts as submitted here, even if it was refused. None if it went elsewhere."""
    if effect.recorded_at != effect.office:
        return None
    dealings = run.find_ledger(run.steps[effect.act]).law.ledger_state.list_dealings_in_family(effect.right)
    request = run.law.find_request_at(effect.act, effect.office) or run.steps[effect.act]
    return next((act.recorded_on for act in dealings if act.reference == request.id), None)


def explain_recordal_elsewhere(run: RunFacts, effect: EffectShown) -> Iterator[Sentence]:
    """Say that an act lacks an office's recordal although another office has put it on the ledger."""
    lacks_recordal = effect.reason.endswith(("-without-entry", "-as-non-exclusive"))
    request = run.law.find_request_at(effect.act, effect.recorded_at)
    is_entered = run.requests.get_step_or_entry_outcome(request.id if request else effect.act) == "committed"
    if lacks_recordal and effect.recorded_at != effect.office and is_entered:
        offices = {"other": run.names.office(effect.recorded_at), "office": run.names.office(effect.office)}
        yield ground_clause("recorded-elsewhere", **offices)


def explain_recordal_by_other_step(run: RunFacts, step: Step, effects: _Effects) -> Iterator[Sentence]:
    """Where this licence lacks recordal, point to another step that had a matching licence recorded.

    The two steps are judged separately, so the other step's recordal does not count for this one.
    """
    unrecorded_effects = [effect for effect in effects if effect.reason in REASONS_FOR_LACK_OF_RECORDAL]
    like_steps = (other for other in run.requests.list_steps_on(step.right) if _is_like_licence(step, other))
    groups: dict[tuple[str, OfficeId, str], list[EffectShown]] = {}
    for other in like_steps:
        for effect in run.law.effects.get(other.id, ()):
            if effect.has_effect != "yes" or not effect.entered_on:
                continue
            if any(_share_territory(effect, unrecorded) for unrecorded in unrecorded_effects):
                groups.setdefault((other.id, effect.recorded_at, effect.entered_on), []).append(effect)

    for (step_id, office, entered_on), group in groups.items():
        yield ground_clause(
            "recorded-by-other-step",
            office=run.names.office(office),
            day=format_date(date.fromisoformat(entered_on)),
            places=_name_jurisdictions(run, name_place, group),
            step=step_id,
            tags=Tag.OTHER_RECORDAL,
        )


def _is_like_licence(step: Step, other: Step) -> bool:
    """Return whether two steps grant licences of the same type between the same parties, for some of the same goods."""
    first, second = step.act, other.act
    if other.id == step.id or other.repeats or not isinstance(first, License) or not isinstance(second, License):
        return False
    if not _scopes_overlap(first.part_of, second.part_of):
        return False
    return (first.licensor, first.licensee, first.exclusive) == (second.licensor, second.licensee, second.exclusive)


def _share_territory(first: EffectShown, second: EffectShown) -> bool:
    return first.office == second.office and _scopes_overlap(first.states, second.states)


def _scopes_overlap(first: Collection[object], second: Collection[object]) -> bool:
    """Return whether two lists of classes, or of member states, overlap. An empty list stands for all of them."""
    return not first or not second or not set(first).isdisjoint(second)


def limit_to_licensed_states(run: RunFacts, name: Sentence, effect: EffectShown) -> Sentence:
    """Add to the name of a regional office or its region that the licence covers only some member states, if so."""
    if not effect.states or set(effect.states) >= set(run.all_profiles[effect.office].legal.member_states):
        return name
    states = join_with_and(describe_place(run, state) for state in effect.states)
    return ground_clause("licensed-states-only", what=name, states=states)


def name_act_briefly(run: RunFacts, effect: EffectShown) -> Sentence:
    """Name the act as "the licence", for a ground under a question that has named it in full."""
    step = run.steps.get(effect.act)
    if step is not None and isinstance(step.act, Assign) and step.act.inherited:
        return _REASONS("the-succession")
    if step is not None and isinstance(step.act, Assign) and step.act.ordered:
        return _REASONS("the-transfer")
    return _REASONS.get(f"the-{effect.verb}", _REASONS("the-act"))


def format_traced_fact(run: RunFacts, name: str, text: str) -> Sentence | LocalizedText:
    """Turn a fact as the trace stores it (a party, an act, a code, a date or a period) into translatable text."""
    if name == "grantor":
        return run.names.party(text)
    if name == "rival":
        return name_act(run, text)
    if name == "refusal":
        return describe_reason_code(text)
    if name == "on":
        return format_date(date.fromisoformat(text))
    return format_term(text)


def format_term(text: str) -> LocalizedText:
    """Translate a period as an office file writes it."""
    term = parse_legal_term(text)
    english_text = format_legal_term(term) if isinstance(term, Term) else text
    return in_every_language(partial(translate_units, english_text))


def describe_unexpected_effects(run: RunFacts, step: Step) -> Iterator[Sentence]:
    """Describe what the step's outcome does not suggest, such as an entry that third parties may ignore."""
    if not has_reportable_effect(run, step.id):
        return
    effects = _list_effects_of_request(run, step)
    is_entered = run.requests.get_step_outcome(step.id) not in ("", "refused")

    current_rivals, former_rivals = split_conflicts(run, effects)
    if current_rivals:
        yield legal_clause("line-conflicts", steps=name_acts(run, current_rivals))
    if former_rivals:
        yield legal_clause("line-conflicted", steps=name_acts(run, former_rivals))

    for (standing, reason_code, day), group in _group_by_standing(run, effects).items():
        if standing == "contested":
            if step.id not in run.law.crossed_steps:
                yield legal_clause("line-contested", why=legal_clause(reason_code), reason_code=reason_code)
        elif standing == "ended":
            yield from _describe_end(run, group, day or run.end_date)
        elif step.verb == "extend":
            continue
        elif standing == "in-effect" and not is_entered:
            key = "line-without-recordal" if group[0].validity else "line-effect-yes"
            yield _describe_at(run, key, group)
        elif standing != "in-effect" and is_entered:
            yield _describe_missing_effect(run, group, len(effects))


def _list_effects_of_request(run: RunFacts, step: Step) -> _Effects:
    """List the effects that belong on this step's line.

    If each register has its own title, the scenario's `recordal` setting can add steps that request the same assignment
    at further offices (`step.repeats` names the written step). An added step reports the effects of its own office, and
    the written step reports the rest.
    """
    effects = run.law.effects.get(step.id, ())
    if step.verb != "assign" or run.scenario.has_one_title:
        return effects
    added_offices = {request.office for request in run.law.list_contract_requests(step.id) if request.repeats}
    if step.repeats:
        own_effects = (effect for effect in effects if step.office in {effect.office, effect.recorded_at})
        return [effect for effect in own_effects if effect.route != "elsewhere"]
    return [
        effect
        for effect in effects
        if effect.route == "elsewhere" or added_offices.isdisjoint((effect.office, effect.recorded_at))
    ]


def _describe_end(run: RunFacts, effects: _Effects, ended_on: date) -> Iterator[Sentence]:
    """Say that an act has ended at these offices. Give its last day of effect if it has one, or else `ended_on`."""
    key = "line-right-ended" if effects[0].reason in {"ended-with-right", "ended-with-goods"} else "line-act-ended"
    effects_by_last_day: dict[date | None, list[EffectShown]] = {}
    for effect in effects:
        effects_by_last_day.setdefault(_find_last_day_of_effect(run, effect, ended_on), []).append(effect)

    for last_day, group in effects_by_last_day.items():
        yield _describe_at(run, key if last_day else f"{key}-from", group, day=format_date(last_day or ended_on))


def _find_last_day_of_effect(run: RunFacts, effect: EffectShown, ended_on: date) -> date | None:
    """Find the last day on which an act that ended on `ended_on` had effect.

    Return None if there is no such day: a designation was not protected, or a dealing was not on this office's record.
    """
    if effect.verb == "extend":
        part = _find_part(run, effect)
        return find_last_protected_day(part, ended_on) if part else None
    if not effect.entered_on or effect.route not in _ROUTES_OF_RECORDAL:
        return None
    return find_last_day(date.fromisoformat(max(effect.contract_on, effect.entered_on)), ended_on)


def _find_part(run: RunFacts, effect: EffectShown) -> RegisterPart | None:
    right = run.law.state.rights.get(effect.right)
    return right.find_part(effect.office, run.end_date) if right else None


def split_conflicts(run: RunFacts, effects: _Effects) -> tuple[list[str], list[str]]:
    """Return the ids of the steps that conflict with a licence, as (current rivals, former rivals).

    A rival is a former one if either of the two licences has since ended.
    """
    is_current: dict[str, bool] = {}
    for effect in effects:
        for rival in effect.conflicts:
            rival_standings = {classify_effect(other) for other in run.law.effects.get(rival, ())}
            has_ended = classify_effect(effect) == "ended" or rival_standings == {"ended"}
            is_current[rival] = is_current.get(rival, False) or not has_ended

    current_rivals = [rival for rival in is_current if is_current[rival]]
    former_rivals = [rival for rival in is_current if not is_current[rival]]
    return current_rivals, former_rivals


def may_bind_without_recordal(run: RunFacts, effect: EffectShown) -> bool:
    """Return whether an exclusive licence lacks recordal where a non-exclusive one needs none.

    It may then bind an assignee as a non-exclusive one, although the run's law does not say so.
    """
    if effect.verb != "license" or effect.reason != "not-made-without-entry":
        return False
    kind = run.law.state.rights[effect.right].kind
    return bool(find_rule(run.all_profiles[effect.office].legal, kind, UNRECORDABLE_BINDS).value)


def describe_ineffective_licence(run: RunFacts, step: Step, except_at: Collection[OfficeId]) -> Iterator[Sentence]:
    """Say where a licence on the ledger lacks effect, and which effect it lacks."""
    effects = run.law.effects.get(step.id, ())
    ineffective = (effect for effect in effects if classify_effect(effect) == "no-effect")
    reportable = [own for own in ineffective if own.office not in except_at and not may_bind_without_recordal(run, own)]
    for group in _group_by_standing(run, reportable).values():
        key = "became-line-not-created" if name_verdict(group[0]) == "not-created" else "became"
        yield question_clause(key, act=run.names.act(step), line=_describe_missing_effect(run, group, len(effects)))


def describe_validity_without_recordal(run: RunFacts, step: Step) -> Sentence | None:
    """Name the offices at which an entered dealing is valid although no recordal counts there, if there are any."""
    if run.requests.get_step_outcome(step.id) in ("", "refused"):
        return None
    effects = _list_effects_of_request(run, step)
    valid_anyway = (effect for effect in effects if name_verdict(effect) == "without-recordal")
    unrecorded = [effect for effect in valid_anyway if effect.route not in _ROUTES_OF_RECORDAL]
    return _describe_verdict(run, "line-without-recordal", unrecorded, len(effects)) if unrecorded else None


def _describe_missing_effect(run: RunFacts, effects: _Effects, total_offices: int) -> Sentence:
    """Say which effect an entered act lacks at these offices, or that this is not known."""
    first = effects[0]
    is_specific = first.validity or all(name_verdict_with_rank(run, effect) == "outranked" for effect in effects)
    key = f"line-{name_verdict_with_rank(run, first)}" if is_specific else f"line-effect-{first.has_effect}"
    return _describe_verdict(run, _KEY_BY_OPEN_REASON.get(first.reason, key), effects, total_offices)


def _describe_verdict(run: RunFacts, key: str, effects: _Effects, total_offices: int) -> Sentence:
    """Name the places to which a verdict applies, or only count them if there are many."""
    if len(effects) <= _MAX_NAMED_OFFICES:
        return _describe_at(run, key, effects)
    clause = legal_clause(f"{key}-many", count=len(effects), total=total_offices)
    return answer_clause("partly-unverified", what=clause) if any(map(effect_is_unverified, effects)) else clause


def _group_by_standing(run: RunFacts, effects: _Effects) -> dict[tuple[Standing, str, date | None], list[EffectShown]]:
    """Group the effects that one clause of a step's line can describe.

    The key is (standing, code, day). The code is the reason if the clause depends on it, and otherwise the validity.
    The day is that on which an ended act ended, and otherwise None.
    """
    groups: dict[tuple[Standing, str, date | None], list[EffectShown]] = {}
    for effect in sorted(effects, key=_rank_for_line):
        standing = classify_effect(effect)
        shows_reason = standing == "ended" or (standing == "contested" and effect.reason in FLAWS)
        validity = "with-notice" if binds_those_with_notice(run, effect) else effect.validity
        if effect.reason == "binds-as-non-exclusive":
            validity = effect.reason
        reason_code = effect.reason if shows_reason else _KEY_BY_OPEN_REASON.get(effect.reason, validity)
        iso_day = dict(effect.facts).get("on") if standing == "ended" else None
        day = date.fromisoformat(iso_day) if iso_day else None
        groups.setdefault((standing, reason_code, day), []).append(effect)
    return groups


def _rank_for_line(effect: EffectShown) -> tuple[bool, bool, str]:
    """Return a sort key: unknown effects come last, a title that has not passed first, and the rest by date."""
    is_unknown = effect.has_effect == "unknown"
    has_other_validity = effect.validity != "not-passed"
    return is_unknown, has_other_validity, effect.since


def _describe_at(run: RunFacts, key: str, effects: _Effects, **arguments: object) -> Sentence:
    """Build a clause of a step's line on the countries of these effects. A timeline may name their offices instead."""
    offices = (run.names.office_with_caveat(own.office, unverified=effect_is_unverified(own)) for own in effects)
    places = _name_jurisdictions(run, name_place, effects)
    return legal_clause(key, places=places, offices=join_with_and(offices), **arguments)


def _name_jurisdictions(run: RunFacts, name: Namer, effects: _Effects) -> Sentence:
    """List the places or laws of the effects, marking those that rest on an unverified legal fact."""
    names = {}
    for effect in effects:
        jurisdiction = name_with_caveat(run, name, effect.office, unverified=effect_is_unverified(effect))
        if name is name_place:
            jurisdiction = limit_to_licensed_states(run, jurisdiction, effect)
        names[effect.office] = jurisdiction
    return join_with_and(names.values())
