"""The simplifications of the legal model, and the steps of a scenario whose outcome each of them could change.

`LAW_SIMPLIFICATIONS` pairs each simplification with a function that finds the affected steps. Its key names a sentence
of the section `left-out`. `ipchain check` considers all steps, and a run only those that were decided. If expectations
name rights, only the steps on those rights and related ones count. Delete a row when its rule is implemented.
"""

from collections.abc import Callable, Collection, Iterable, Iterator, Mapping
from datetime import date
from difflib import SequenceMatcher
from itertools import pairwise
from typing import Final

from msgspec import Struct

from ipchain.governance.motions import Upgrade
from ipchain.governance.settings import parse_settings_change
from ipchain.rights.acts import get_act_kind, list_verbs_where
from ipchain.rights.legal_effects.legal_effect import INTERNATIONAL_BUREAU
from ipchain.rights.office_law import clauses
from ipchain.rights.office_law.law import parse_law_version
from ipchain.rights.office_law.legal_profile import Kind
from ipchain.rights.prosecution.earlier_marks import normalise_mark
from ipchain.rights.records.items import ANNUAL_FEE, DECLARATION
from ipchain.rights.records.licences import goods_overlap
from ipchain.scenario.checking.contract_matches import find_further_recordals
from ipchain.scenario.checking.story import StepIndex
from ipchain.scenario.data.law_editions import get_edition
from ipchain.scenario.model import Scenario
from ipchain.scenario.parts import find_shared_records_law, list_remote_offices, shares_records
from ipchain.scenario.sections.expectations import Outcome
from ipchain.scenario.sections.law_expectations import LegalEffect, Owed
from ipchain.scenario.sections.link_motions import parse_link_draft
from ipchain.scenario.sections.steps import (
    Assign,
    Challenge,
    Decide,
    Examine,
    Extend,
    License,
    Pay,
    Pledge,
    Propose,
    Step,
)
from ipchain.sentences.clauses import answer_clause, join_with_and
from ipchain.sentences.sentence import Section, Sentence

_say: Final = Section("left-out")

_DAYS_PER_YEAR: Final = 365
_UNFILED_KINDS: Final = frozenset({Kind.WORK, Kind.SECRET})
_RARE_KINDS: Final = frozenset({*_UNFILED_KINDS, Kind.PLANT_VARIETY, Kind.GEOGRAPHICAL_INDICATION})
_INVENTIONS: Final = frozenset({Kind.PATENT, Kind.UTILITY_MODEL})
_ENDED_STATUSES: Final = frozenset({"expired", "ceased", "cancelled", "refused", "surrendered"})
_OLDER_LAW_BEFORE: Final = date(2020, 1, 1)

_ACCEPTED: Final = frozenset({""})
"""An accepted step has an empty reason code."""

MISSED_DEADLINE_REASONS: Final = frozenset(
    {"priority-too-late", "window-closed", "route-closed", "challenge-too-late", "life-cycle"}
)
"""The reason codes that a step can get for missing its deadline."""

_MAX_HOLIDAY_DAYS: Final = 14
"""Public holidays are assumed never to close an office for longer."""

_EU_OFFICES: Final = frozenset((
    "AT", "BG", "BX", "CY", "CZ", "DE", "DK", "EE", "ES", "FI", "FR", "GR", "HR",
    "HU", "IE", "IT", "LT", "LV", "MT", "PL", "PT", "RO", "SE", "SI", "SK",
))  # fmt: skip
"""The offices that register national marks for the member states of the EU. The EUIPO itself is `EM`."""

_OFFICES_EXTENDING_OPPOSITION: Final = frozenset({"AU", "CA", "GB", "SG", "US"})
"""The offices that give an opponent more time on request."""

_HARMLESS_AFTER_CROSSING: Final = frozenset(
    {"move", "certify", "query", *list_verbs_where(lambda act: not act.outdates_other_ledgers)}
)
"""The verbs that do not count as a change of which another ledger should be told."""


class LawSimplification(Struct, frozen=True):
    """One simplification of the law.

    `implementing_clause` is the clause that implements the missing rule, if there is one: the simplification then
    applies only to stored runs whose edition lacks that clause.
    """

    key: str
    find_affected_steps: Callable[[StepIndex], Iterable[Step]]
    implementing_clause: clauses.Clause | None = None


def describe_law_simplifications(
    scenario: Scenario,
    reasons: Mapping[str, str] | None = None,
    days_late: Mapping[str, int] | None = None,
    name_step: Callable[[str], Sentence] | None = None,
) -> Iterator[Sentence]:
    """Describe each simplification that could change the scenario's answer, with the steps that it affects.

    `reasons` has the reason code of each step that a run decided, and is None before a run. `days_late` says how many
    days after its deadline a step came, if it had one. Without `name_step`, steps are quoted by their ids.
    """
    story = StepIndex(scenario, reasons, days_late or {})
    checked_rights = story.find_checked_rights()
    for omission in LAW_SIMPLIFICATIONS:
        if omission.implementing_clause and omission.implementing_clause.is_in_version(scenario.law):
            continue

        step_ids = []
        for step in omission.find_affected_steps(story):
            right = step.right.partition("/")[0]
            if not checked_rights or not right or right in checked_rights:
                step_ids.append(step.repeats or step.id)
        if not step_ids:
            continue

        description = _say(omission.key)
        if omission.implementing_clause:
            description = _say("in-old-law", what=description, law=get_edition(scenario.law))
        names = (name_step(step_id) if name_step else answer_clause("quoted", name=step_id) for step_id in step_ids)
        yield _say("touched", what=description, steps=join_with_and(dict.fromkeys(names)))


# ---- fees, terms and deadlines ------------------------------------------------------------------


def _find_unsimulated_duties(story: StepIndex) -> Iterator[Step]:
    """Find the filings whose fees or declarations may have fallen due but are not simulated.

    If there are expectations, a filing counts only if they could depend on its upkeep.
    """
    laws = {office.code: office.legal for office in story.scenario.offices}
    restored_rights = {step.right for step in story.select_steps("restore")}
    for step in story.select_steps("register", kinds=set(Kind) - _UNFILED_KINDS):
        filing = story.filings[step.id]
        acts = [other_step.act for other_step in story.steps_by_right[step.right]]
        designated_offices = [code for act in acts if isinstance(act, Extend) for code in act.to]
        has_played_payment = any(isinstance(act, Pay) and act.fees == "played" for act in acts)
        if filing.fees == "played" or (has_played_payment and not designated_offices):
            continue

        are_fees_checked = any(
            isinstance(check, Owed) and check.to in laws and check.right in {None, step.right} for check in story.checks
        )
        is_survival_checked = any(check.status not in _ENDED_STATUSES for check in story.list_status_checks(step.right))
        does_upkeep_matter = are_fees_checked or is_survival_checked or step.right in restored_rights
        if story.checks and not does_upkeep_matter:
            continue

        duty, years_until_due = (DECLARATION, 3) if filing.kind is Kind.TRADE_MARK else (ANNUAL_FEE, 1)
        due_facts = (
            laws[code].fact(f"registers.KIND.duties.{duty}.due", filing.kind)
            for code in (filing.at_office, *designated_offices)
            if code in laws
        )
        # Where an office's file is silent, only inventions are assumed to have the duty.
        has_duty = any(fact.value if fact else filing.kind in _INVENTIONS for fact in due_facts)
        if has_duty and story.count_days_after(step) >= years_until_due * _DAYS_PER_YEAR:
            yield step


def _find_steps_with_deadline(story: StepIndex) -> Iterator[Step]:
    """Find the steps that have a time limit, and come after the scenario's first day."""
    for step in story.steps:
        filing = story.filings.get(step.id)
        claims_earlier_right = filing is not None and bool(filing.priority_of or filing.transforms)
        is_national_phase = step.verb == "extend" and story.kind_by_right.get(step.right) in _INVENTIONS
        if story.day_by_step[step.id] and (
            claims_earlier_right or is_national_phase or get_act_kind(step.verb).has_time_limit
        ):
            yield step


def _find_possible_holidays(story: StepIndex) -> Iterator[Step]:
    """Find the steps that were late by so little that an unlisted public holiday could have saved them."""
    if not clauses.LAST_DAY_COUNTS.is_in_version(story.scenario.law):
        return
    offices_with_holidays = {office.code for office in story.scenario.offices if office.legal.closed}
    for step in story.find_refused(_find_steps_with_deadline(story), MISSED_DEADLINE_REASONS, _MAX_HOLIDAY_DAYS):
        if _get_named_office(step) not in offices_with_holidays:
            yield step


def _find_late_national_phases(story: StepIndex) -> Iterator[Step]:
    return story.find_refused(story.select_steps("extend"), {"route-closed"}, max_days_late=_DAYS_PER_YEAR)


def _find_extendable_oppositions(story: StepIndex) -> Iterator[Step]:
    oppositions = (step for step in story.select_steps("oppose") if step.office in _OFFICES_EXTENDING_OPPOSITION)
    return story.find_refused(oppositions, {"window-closed"}, max_days_late=180)


def _find_steps_under_older_law(story: StepIndex) -> Iterator[Step]:
    """Find the challenges, restorations and dealings of long ago whose result an expectation checks."""
    checked_ids = {check.step for check in story.checks if isinstance(check, Outcome | LegalEffect)}
    for step in story.select_steps("oppose", "challenge", "restore", "assign", "license", "pledge"):
        if step.id in checked_ids and story.date_by_step.get(step.id, date.max) < _OLDER_LAW_BEFORE:
            yield step


# ---- filings and extensions ---------------------------------------------------------------------


def _get_named_office(step: Step) -> str:
    """Return the act's `at_office`, or an empty string if it has none."""
    return getattr(step.act, "at_office", "")


def _list_target_offices(step: Step) -> tuple[str, ...]:
    """List the offices at which a filing or an extension seeks protection."""
    return step.act.to if isinstance(step.act, Extend) else (step.office,)


def _pair_repeated_filings(story: StepIndex, kinds: Collection[Kind]) -> Iterator[tuple[Step, Step]]:
    """Yield (earlier, later) for filings and extensions of the same subject by the same owner.

    Each step is paired with at most its eight latest predecessors.
    """
    subject_by_right = {
        str(filing.right): (filing.owner, normalise_mark(filing.words) or filing.priority_of or filing.right)
        for filing in story.filings.values()
    }
    steps_by_subject: dict[object, list[Step]] = {}
    for step in story.select_steps("register", "extend", kinds=kinds):
        subject = subject_by_right.get(step.right, step.right)
        earlier_steps = steps_by_subject.setdefault(subject, [])
        for earlier_step in earlier_steps[-8:]:
            yield earlier_step, step
        earlier_steps.append(step)


def _decides_nothing(step: Step) -> bool:
    act = step.act
    return (isinstance(act, Examine) and act.provisional) or (isinstance(act, Decide) and act.withdrawn)


def _find_conversions(story: StepIndex) -> Iterator[Step]:
    """Find the filings in a member state that follow an act at the EUIPO which ends the same mark there."""
    end_index_by_right: dict[str, int] = {}
    for step in story.steps:
        can_end_mark = get_act_kind(step.verb).can_end_part and not _decides_nothing(step)
        if step.office == "EM" and can_end_mark and getattr(step.act, "upheld", True):
            end_index_by_right.setdefault(step.right, story.index_by_step[step.id])
    if not end_index_by_right:
        return

    for earlier, step in _pair_repeated_filings(story, {Kind.TRADE_MARK}):
        end_index = end_index_by_right.get(earlier.right)
        if end_index is None or end_index >= story.index_by_step[step.id]:
            continue
        if _EU_OFFICES.intersection(_list_target_offices(step)) and not getattr(step.act, "transforms", None):
            yield step


def _find_intent_to_use_assignments(story: StepIndex) -> Iterator[Step]:
    """Find the assignments of a mark filed in the US that has no recorded use, and may not be registered yet."""
    for filing in story.select_steps("register", kinds={Kind.TRADE_MARK}):
        if filing.office != "US":
            continue
        steps_on_mark = story.steps_by_right[filing.right]
        awaits_grant = any(step.verb == "grant" and step.office == "US" for step in steps_on_mark)
        for step in steps_on_mark:
            if step.verb in {"use", "grant"} and step.office == "US":
                break
            days_since_filing = story.day_by_step[step.id] - story.day_by_step[filing.id]
            may_be_pending = awaits_grant or days_since_filing <= _DAYS_PER_YEAR
            if isinstance(step.act, Assign) and may_be_pending and not step.act.inherited:
                yield step


def _find_seniority_claims(story: StepIndex) -> Iterator[Step]:
    """Find the designations and EU marks that could replace their owner's national mark, or claim its seniority."""
    for earlier, step in _pair_repeated_filings(story, {Kind.TRADE_MARK}):
        if earlier.verb != "register" or earlier.right == step.right:
            continue
        is_same_day = story.day_by_step[earlier.id] == story.day_by_step[step.id]
        if is_same_day or getattr(step.act, "priority_of", None):
            continue

        target_offices = _list_target_offices(step)
        could_replace = step.verb == "extend" and earlier.office in target_offices
        could_claim_seniority = earlier.office in _EU_OFFICES and "EM" in target_offices
        if could_replace or could_claim_seniority:
            yield step


def _find_divisional_applications(story: StepIndex) -> Iterator[Step]:
    """Find the later filings of an invention at the same office that do not get the earlier date by priority."""
    for earlier, step in _pair_repeated_filings(story, _INVENTIONS):
        is_refiled = earlier.verb == step.verb == "register" and earlier.office == step.office
        if not is_refiled or story.day_by_step[earlier.id] >= story.day_by_step[step.id]:
            continue
        if story.filings[step.id].priority_of:
            yield from story.find_refused((step,), MISSED_DEADLINE_REASONS)
        else:
            yield step


def _find_priority_claims(story: StepIndex) -> Iterator[Step]:
    return (step for step in story.select_steps("register") if story.filings[step.id].priority_of)


def _find_priority_from_unknown_law(story: StepIndex) -> Iterator[Step]:
    """Find the filings under a known law that claim priority from an office whose law is unknown."""
    unknown_offices = {office.code for office in story.scenario.offices if not office.legal.is_known}
    first_filings = {filing.right for filing in story.filings.values() if filing.at_office in unknown_offices}
    for holdings in story.scenario.holdings:
        if holdings.office in unknown_offices:
            first_filings.update(imported.right for imported in holdings.rights)

    for step in story.select_steps("register"):
        filing = story.filings[step.id]
        if filing.priority_of in first_filings and filing.at_office not in unknown_offices:
            yield step


def _find_lasting_extensions(story: StepIndex) -> Iterator[Step]:
    return (step for step in story.select_steps("extend") if story.count_days_after(step) >= _DAYS_PER_YEAR)


def _find_ends_of_basic_marks(story: StepIndex) -> Iterator[Step]:
    """Find the acts that can end a mark at the office from which it was extended."""
    extensions = story.select_steps("extend", kinds={Kind.TRADE_MARK})
    basic_marks = {(step.right, _get_named_office(step)) for step in extensions}
    ending_steps = story.find_later(extensions, lambda step: get_act_kind(step.verb).can_end_part)
    return (step for step in ending_steps if (step.right, _get_named_office(step)) in basic_marks)


# ---- conflicts and decisions --------------------------------------------------------------------


def _find_rival_marks(story: StepIndex, do_words_conflict: Callable[[str, str], bool]) -> Iterator[Step]:
    """Find the filings of conflicting marks with different owners and a common class.

    Only marks that are neighbours in alphabetical order are compared.
    """
    steps = story.select_steps("register", kinds={Kind.TRADE_MARK})
    steps.sort(key=lambda step: normalise_mark(story.filings[step.id].words))
    for step, next_step in pairwise(steps):
        mark = story.filings[step.id]
        next_mark = story.filings[next_step.id]
        are_competing = mark.owner != next_mark.owner and goods_overlap(mark.nice_classes, next_mark.nice_classes)
        if not are_competing or not mark.words:
            continue
        if do_words_conflict(normalise_mark(mark.words), normalise_mark(next_mark.words)):
            yield step
            yield next_step


def _are_similar(words: str, other_words: str) -> bool:
    return words != other_words and SequenceMatcher(None, words, other_words).ratio() >= 3 / 4


def _find_partial_refusals(story: StepIndex) -> Iterator[Step]:
    """Find the filings in several classes that conflict with an identical mark."""
    identical_marks = _find_rival_marks(story, str.__eq__)
    return (step for step in identical_marks if len(story.filings[step.id].nice_classes) > 1)


def _find_further_oppositions(story: StepIndex) -> Iterator[Step]:
    return story.find_later(story.select_steps("oppose"), lambda step: step.verb == "oppose")


def _find_appeals(story: StepIndex) -> Iterator[Step]:
    """Find the decisions that were refused because an earlier decision is final."""
    rulings = story.select_steps(*list_verbs_where(lambda act: act.can_rule_against))
    decisions = (step for step in rulings if not _decides_nothing(step))
    later_decisions = story.find_later(decisions, lambda step: step.verb in {"decide", "grant", "restore"})
    reasons = {"life-cycle", "nothing-to-decide", "challenge-unknown", "nothing-to-restore"}
    return story.find_refused(later_decisions, reasons)


def _find_intervening_rights(story: StepIndex) -> Iterator[Step]:
    """Find the restorations of a right whose subject another party has also filed."""
    owners_by_words: dict[str, set[str]] = {}
    for filing in story.filings.values():
        owners_by_words.setdefault(normalise_mark(filing.words), set()).add(filing.owner)

    contested_rights = {
        filing.right
        for filing in story.filings.values()
        if filing.words and len(owners_by_words[normalise_mark(filing.words)]) > 1
    }
    for step in story.select_steps("restore"):
        if step.right in contested_rights and story.may_have_reason(step, _ACCEPTED):
            yield step


def _find_title_claims_after_dealings(story: StepIndex) -> Iterator[Step]:
    """Find the claims to the title of a right that its owner of record has sold, licensed or pledged."""
    dealings = story.select_steps("assign", "license", "pledge")
    return story.find_later(dealings, lambda step: isinstance(step.act, Challenge) and step.act.ground == "title")


def _find_corrections_after_acts(story: StepIndex) -> Iterator[Step]:
    """Find the corrections of an owner that follow a surrender, a payment or a consent."""
    acts = (step for step in story.steps if step.verb in {"surrender", "pay"} or bool(getattr(step.act, "consent", ())))
    return story.find_later(acts, lambda step: step.verb == "correct" and bool(getattr(step.act, "owner", None)))


# ---- dealings -----------------------------------------------------------------------------------


def _find_pledge_enforcements(story: StepIndex) -> Iterator[Step]:
    """Find the assignments by a pledge's creditor that were refused because the creditor is not the owner."""
    creditors = {(step.right, step.act.creditor) for step in story.steps if isinstance(step.act, Pledge)}
    assignments = (
        step for step in story.select_steps("assign") if (step.right, getattr(step.act, "assignor", "")) in creditors
    )
    return story.find_refused(assignments, {"not-owner"})


def _find_dealings_under_general_rule(story: StepIndex) -> Iterator[Step]:
    """Find the dealings in rare kinds of right whose effect comes from the office's rule for all kinds."""
    laws = {office.code: office.legal for office in story.scenario.whole.offices if office.legal.is_known}
    for step in story.select_steps("assign", "license", kinds=_RARE_KINDS):
        law = laws.get(step.office)
        if law is None or not story.may_have_reason(step, _ACCEPTED):
            continue
        rules = law.licence if step.verb == "license" else law.transfer
        if story.kind_by_right[step.right] not in rules.effect_by_kind:
            yield step


def _find_dealings_at_wipo(story: StepIndex) -> Iterator[Step]:
    """Find the dealings at WIPO in a right that was extended, but neither filed at WIPO nor extended to it."""
    extensions = story.select_steps("extend")
    rights_at_wipo: set[str] = {
        filing.right for filing in story.filings.values() if filing.at_office == INTERNATIONAL_BUREAU
    }
    for step in extensions:
        if isinstance(step.act, Extend) and INTERNATIONAL_BUREAU in step.act.to:
            rights_at_wipo.add(step.right)

    verbs = {"surrender"}
    if not clauses.REQUESTS_AT_WIPO.is_in_version(story.scenario.law):
        verbs |= {"assign", "record", "license"}
    for step in story.find_later(extensions, lambda step: step.verb in verbs):
        is_at_wipo = _get_named_office(step) == INTERNATIONAL_BUREAU
        if getattr(step.act, "new_name", ""):
            continue  # WIPO enters a new name even without a part of its own
        if is_at_wipo and step.right not in rights_at_wipo and story.may_have_reason(step, {"no-part-here"}):
            yield step


def _find_rival_deals(story: StepIndex, *, only_partial: bool = False) -> Iterator[Step]:
    """Find the assignments and licences by a party that has already assigned the right.

    With `only_partial`, only an earlier assignment of some of the goods counts.
    """
    earlier_assignors: set[tuple[str, str]] = set()  # (right, party)
    has_partial_sale = any(isinstance(step.act, Assign) and step.act.part_of for step in story.steps)
    recordal_ids = find_further_recordals(story.scenario.whole) if has_partial_sale else ()
    for step in story.steps:
        if step.repeats and step.verb == "assign":  # the same contract, at another office
            continue
        act = step.act
        if not isinstance(act, Assign | License) or step.id in recordal_ids:
            continue
        grantor = (step.right, act.assignor if isinstance(act, Assign) else act.licensor)
        if grantor in earlier_assignors and story.may_have_reason(step, {"not-owner", "goods-outside-right"}):
            yield step
        if isinstance(act, Assign) and (act.part_of or not only_partial):
            earlier_assignors.add(grantor)


def _find_acts_needing_consent(story: StepIndex) -> Iterator[Step]:
    """Find the acts that need the consent of co-owners, after a share of the right was assigned."""
    share_assignments = (step for step in story.steps if isinstance(step.act, Assign) and step.act.share != 1)
    return story.find_later(share_assignments, lambda step: get_act_kind(step.verb).needs_consent)


def _find_checked_effects(story: StepIndex) -> Iterator[Step]:
    """Find the steps whose legal effect is checked, if they are forged, or their right may end, or a year passes."""
    checked_ids = {check.step for check in story.checks if isinstance(check, LegalEffect)}
    ending_rights = {step.right for step in story.steps if get_act_kind(step.verb).can_end_part}
    for step in story.steps:
        if step.id not in checked_ids:
            continue
        if step.by_thief or step.right in ending_rights or story.count_days_after(step) >= _DAYS_PER_YEAR:
            yield step


# ---- the ledger ---------------------------------------------------------------------------------


def _find_unshared_changes(story: StepIndex) -> Iterator[Step]:
    """Find the extensions to another ledger and the later changes to such rights, if links publish no records."""
    if not story.scenario.ledgers or shares_records(story.scenario):
        return
    crossings = [step for step in story.steps if list_remote_offices(step, story.scenario)]
    yield from (step for step in crossings if step.verb == "extend" and story.count_days_after(step))
    yield from story.find_later(crossings, lambda step: bool(step.right) and step.verb not in _HARMLESS_AFTER_CROSSING)


def _find_ineffective_upgrades(story: StepIndex) -> Iterator[Step]:
    """Find the proposed upgrades that are only recorded."""
    for step in story.steps:
        content = step.act.content if isinstance(step.act, Propose) else None
        if not isinstance(content, Upgrade) or parse_law_version(content.version) or any(parse_link_draft(content)):
            continue
        changes_settings = parse_settings_change(content.version) and find_shared_records_law(story.scenario)
        if not changes_settings:
            yield step


def _find_lasting_confidential_texts(story: StepIndex) -> Iterator[Step]:
    return (step for step in story.steps if step.confidential and story.count_days_after(step))


LAW_SIMPLIFICATIONS: Final = (
    LawSimplification("duties", _find_unsimulated_duties),
    LawSimplification(
        "general-effect", _find_dealings_under_general_rule, implementing_clause=clauses.NO_BORROWED_FACTS
    ),
    LawSimplification("holidays", _find_possible_holidays),
    LawSimplification("similar-marks", lambda story: _find_rival_marks(story, _are_similar)),
    LawSimplification("rival-goods", lambda story: _find_rival_deals(story, only_partial=True)),
    LawSimplification("international-register", _find_dealings_at_wipo),
    LawSimplification("paris-membership", _find_priority_from_unknown_law),
    LawSimplification("conversion", _find_conversions),
    LawSimplification("intent-to-use", _find_intent_to_use_assignments),
    LawSimplification("seniority", _find_seniority_claims),
    LawSimplification("divisions", _find_divisional_applications),
    LawSimplification("appeals", _find_appeals),
    LawSimplification("intervening-rights", _find_intervening_rights),
    LawSimplification("good-faith", _find_title_claims_after_dealings),
    LawSimplification("wrong-owner", _find_corrections_after_acts),
    LawSimplification("older-law", _find_steps_under_older_law),
    LawSimplification("enforcement", _find_pledge_enforcements),
    LawSimplification("establishment", lambda story: story.find_refused(story.steps, {"not-entitled"})),
    LawSimplification("further-processing", _find_late_national_phases),
    LawSimplification("longer-opposition", _find_extendable_oppositions),
    LawSimplification("lost-title", _find_title_claims_after_dealings, implementing_clause=clauses.FORGED_SALE),
    LawSimplification("release", _find_lasting_confidential_texts, implementing_clause=clauses.DEPOSITS),
    LawSimplification("settings", _find_ineffective_upgrades),
    LawSimplification("ledgers", _find_unshared_changes),
    LawSimplification("periods", _find_steps_with_deadline, implementing_clause=clauses.LAST_DAY_COUNTS),
    LawSimplification("priority", _find_priority_claims, implementing_clause=clauses.ROUTES),
    LawSimplification("dependency", _find_ends_of_basic_marks, implementing_clause=clauses.DEPENDENCY),
    LawSimplification("routes", _find_lasting_extensions, implementing_clause=clauses.ROUTES),
    LawSimplification("partial-refusal", _find_partial_refusals, implementing_clause=clauses.PARTIAL_REFUSAL),
    LawSimplification("opponents", _find_further_oppositions, implementing_clause=clauses.CHALLENGES),
    LawSimplification("consent", _find_acts_needing_consent, implementing_clause=clauses.CONSENT),
    LawSimplification("rank", _find_rival_deals, implementing_clause=clauses.RANK),
    LawSimplification("checked-effects", _find_checked_effects, implementing_clause=clauses.RANK),
)
