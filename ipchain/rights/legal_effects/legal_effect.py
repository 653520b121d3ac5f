"""The legal effect of an act at one office on one day. All legal statements come from `find_legal_effect`.

A flaw in the entry decides first, then the end of the right or the licence, then the rank against a rival deal, and
last the class of effect (`legal_profile.Effect`) that the office's law gives to a recordal. The grantor's title, a
consent, a rival licence or a head licence can limit that effect. Where a deciding fact is missing, the answer is
"unknown", never "no". An act reaches an office through its own register, through the International Bureau (for a
designation), or not at all.

Sources: nodes/offices/*.yaml.

Not here: which acts concern an office (`recorded_dealings`), and whether an entry is allowed (`judge`).
"""

from collections.abc import Callable, Iterable, Mapping
from datetime import date
from enum import Enum
from typing import Final, Literal

from msgspec import Struct
from msgspec.structs import replace

from ipchain.foundation.names import OfficeId
from ipchain.foundation.structs import replaceable
from ipchain.rights.legal_effects.dealing_law import (
    RECORD_WITHIN,
    SUBLICENCE_SURVIVES,
    UNRECORDABLE_BINDS,
    DealingVerb,
    MissingFacts,
    Rule,
    find_effect_rule,
    find_non_exclusive_fallback,
    find_recordal_exemption,
    find_rule,
    merge_missing_facts,
)
from ipchain.rights.office_law import clauses
from ipchain.rights.office_law.calendar import add_term
from ipchain.rights.office_law.legal_profile import Confidence, Effect, Fact, Kind, LegalProfile, OptOut, Term

INTERNATIONAL_BUREAU: Final = OfficeId("IB")
"""The keeper of the international register (WIPO ST.3: IB). It has no territory of its own."""

HasEffect = Literal["yes", "no", "unknown"]
"""Whether an act is effective against third parties at an office."""

Standing = Literal["in-effect", "ended", "no-effect", "contested", "unknown"]
"""A finer form of `HasEffect`: "ended" is a special case of "no", and "contested" of "unknown"."""

Validity = Literal["not-passed", "between-parties", "without-recordal", ""]
"""What a dealing is worth where no recordal makes it effective against third parties.

"not-passed": title has not passed, or the licence or pledge has not come into being. "between-parties": it is valid
between the parties only. "without-recordal": it is valid against all without recordal. Empty if none of these is known.
"""

OVERTURNED: Final[Mapping[str, HasEffect]] = {
    "sale-undone": "no",
    "grantor-undone": "no",
    "title-lost": "unknown",
    "sale-struck-out": "no",
    "grantor-corrected": "unknown",
}
"""The flaws from a decision on the title or a corrected owner, with the effect left: of a sale, and of other deals."""

FLAWS: Final[Mapping[str, HasEffect]] = {
    **OVERTURNED,
    "entry-revoked": "no",
    "signed-by-thief": "unknown",
    "key-stolen": "unknown",
    "title-contested": "unknown",
    "crossed": "unknown",
    "ledgers-differ": "unknown",
}
"""Why an entry is not taken at face value, and what is left of its effect."""

END_REASONS: Final = ("discharged", "licence-ended", "ended-with-parent", "ended-with-right", "ended-with-goods")
"""The reasons why an act has ended. The accompanying fact `on` is the first day without effect."""

_INCURABLE_REASONS: Final = frozenset({"barred-for-kind", "barred-in-application", "exclusivity-without-consent"})
"""The limits that no recordal lifts, and that therefore explain a dealing better than the lack of one."""

IB_LICENCE_EFFECT: Final = "madrid.ib_licence_effect"
COUNTS_AS_RECORDAL: Final = "ledger.counts_as_recordal"
COUNTS_AS_NOTICE: Final = "ledger.counts_as_notice"


class RecordalRoute(Enum):
    """How an act reached an office: its own register, the international one, or another office's register only.

    `SHARED` is another office's entry that counts as this office's own (`shared_recordal`).
    """

    OWN = "own"
    INTERNATIONAL = "international"
    ELSEWHERE = "elsewhere"
    SHARED = "shared"


class EndOfEffect(Struct, frozen=True):
    """The end of an act: it has no effect from `day` on, for one of the reasons in `END_REASONS`."""

    reason: str
    day: date
    is_expiry: bool = False


@replaceable
class Dealing(Struct, frozen=True):
    """An assignment, a licence or a pledge, with the facts that one office's law needs to judge it.

    `entered_on` is the day from which the recordal counts. It is None while it is pending, or if it was refused: then
    `refusal` is the reason code, and `claimed_on` the day from which it would have counted.
    `is_shared_claim` is True if it would have counted here only as an entry on the shared ledger.
    `flaw` is a key of `FLAWS`, and `rank` is the effect left against a rival deal.
    `has_right` is False if the right is neither in the office's register nor designated to it. `is_madrid_designation`
    is True if it came there as a Madrid designation, and `is_national_right` if it is no Madrid or Hague designation.
    Each of the `limits` is the most effect that one further point of law leaves to the dealing (`limit_effect`).
    `application_rule` allows the dealing in an application, if it was made in one and the office has such a rule.
    """

    verb: DealingVerb
    kind: Kind
    contract_on: date
    entered_on: date | None
    refusal: str = ""
    claimed_on: date | None = None
    is_shared_claim: bool = False
    flaw: str = ""
    end: EndOfEffect | None = None
    rank: LegalEffect | None = None
    has_right: bool = True
    is_madrid_designation: bool = False
    is_national_right: bool = False
    is_exclusive: bool = False
    is_succession: bool = False
    limits: tuple[LegalEffect, ...] = ()
    application_rule: Rule | None = None


@replaceable
class CitedFact(Struct, frozen=True):
    """A fact of the profile that an answer relies on, with its path in the office file."""

    path: str
    value: str
    source: str
    as_of: date
    confidence: Confidence
    note: str


@replaceable
class LegalEffect(Struct, frozen=True):
    """The effect of an act at one office.

    `effect` is the class of effect of the entry: None if the law states none, or if none applies, as for an extension.
    `since` is set only if `has_effect` is "yes". `reason` is one of `EFFECT_REASONS`, and `placeholder_values` fill in
    its sentence. `grounds` are all facts that it rests on, the deciding one first. `missing_facts` are those that
    would decide it if it is unknown, or its first day if it is known.
    """

    effect: Effect | None
    has_effect: HasEffect
    since: date | None
    reason: str
    placeholder_values: tuple[tuple[str, str], ...] = ()
    grounds: tuple[CitedFact, ...] = ()
    validity: Validity = ""
    missing_facts: MissingFacts = ()


NO_LIMIT: Final = LegalEffect(None, "yes", None, "")

UNDER_UNKNOWN_LAW: Final = LegalEffect(None, "unknown", None, "law-unknown")

EFFECT_REASONS: Final = (
    # ---- the act is recorded in a register that counts here
    "made-by-entry",
    "against-others-from-entry",
    "recorded-in-time",
    "recorded-late",
    "by-contract",
    "note-only",
    "time-not-stated",
    "class-not-stated",
    "rule-not-stated",
    "national-law-decides",
    "law-unknown",
    # ---- a succession
    "by-succession",
    "succession-recorded",
    # ---- the recordal that the law requires is missing
    "not-made-without-entry",
    "binds-as-non-exclusive",
    "valid-as-non-exclusive",
    "not-against-others-without-entry",
    "time-to-record-runs",
    "not-recorded-in-time",
    "refused-yet-by-contract",
    "sort-not-recorded",
    "no-right-here",
    # ---- the international register
    "international-entry-ignored-by-law",
    "international-entry-ignored-by-declaration",
    "international-entry-ignored",
    "international-entry-not-stated",
    # ---- an extension, or a filing: the office's own answer
    "protected",
    "not-registered-yet",
    "office-refused",
    "not-answered",
    "right-ended",
    # ---- a deal that has a rival (`ranking`)
    "ranks-first",
    "outranked",
    "outranked-in-part",
    "rank-unknown",
    "grantor-not-owner",
    "claim-settled",
    "licence-prevails",
    "licence-outranked",
    "licence-outranked-in-part",
    "licence-subject-to-rival",
    # ---- other limits: the grantor's title, a consent, a head licence, or the right itself
    "grantor-without-title",
    "grantor-title-unknown",
    "consent-not-given",
    "consent-not-stated",
    "exclusivity-without-consent",
    "barred-for-kind",
    "barred-in-application",
    "not-provided-in-application",
    "head-licence-ineffective",
    "head-licence-unknown",
    "survives-head-licence",
    "survival-not-stated",
    "status-unknown",
    "recordal-day-unknown",
    "sold-in-circle",
    # ---- outside the scope (`scope`)
    "european-patent",
    "european-recordal",
    "european-territory",
    "international-phase",
    "hague-declaration",
    "home-not-listed",
    "without-filing",
    "register-not-shown",
    *FLAWS,
    *END_REASONS,
)
"""Why an act has or lacks effect at an office. Each code is a key in the section `legal` of the language files."""


def find_legal_effect(dealing: Dealing, profile: LegalProfile, route: RecordalRoute, today: date) -> LegalEffect:
    """Find the effect of the dealing at the profile's office, on the legal date `today`."""
    if dealing.flaw:
        return build_flawed_effect(dealing.flaw)
    if not dealing.has_right:
        return LegalEffect(None, "no", None, "no-right-here")

    effect = _cite_application_rule(_find_effect_by_route(dealing, profile, route, today), dealing)
    lacks_exclusivity = dealing.is_exclusive and effect.validity == "not-passed"
    if lacks_exclusivity and (remainder := _judge_as_non_exclusive(dealing, profile, route, today)):
        return remainder
    if effect.has_effect == "no" and _is_barred_only_by_model(dealing, profile, route, today):
        refusal = (("refusal", dealing.refusal),)
        effect = LegalEffect(effect.effect, "unknown", None, "refused-yet-by-contract", refusal)
    if dealing.rank and effect.reason != "law-unknown":
        effect = replace(dealing.rank, effect=effect.effect)
        if effect.since and profile.has(clauses.DAY_OF_EFFECT):
            effect = _limit_prevailing_effect(effect, dealing, profile, route, today)
    for limit in dealing.limits:
        effect = limit_effect(effect, limit)
    if effect.validity == "between-parties" and any(limit.reason == "survival-not-stated" for limit in dealing.limits):
        effect = replace(effect, validity="")  # the sub-licence may have ended with its head licence
    if route is RecordalRoute.SHARED:
        recognition = cite_rule(find_rule(profile, dealing.kind, COUNTS_AS_RECORDAL))
        effect = replace(effect, grounds=(*effect.grounds, *recognition))

    # A licence that only another office could not record is a valid contract here, and so can end.
    is_valid_licence = (
        dealing.verb == "license"
        and not dealing.refusal
        and effect.validity == "between-parties"
        and profile.has(clauses.ROYALTY_BY_CONTRACT)
    )
    was_refused_without_effect = dealing.entered_on is None and effect.has_effect == "no" and not is_valid_licence
    if dealing.end is not None and not was_refused_without_effect:
        return build_ended_effect(dealing.end, profile, dealing.kind)
    return effect


def _limit_prevailing_effect(
    effect: LegalEffect, dealing: Dealing, profile: LegalProfile, route: RecordalRoute, today: date
) -> LegalEffect:
    """Bind third parties no sooner than the dealing's own request would have. Defeating one rival binds no others."""
    accepted_dealing = replace(dealing, refusal="", entered_on=dealing.entered_on or dealing.claimed_on)
    route = RecordalRoute.SHARED if dealing.is_shared_claim else route
    unopposed = _cite_application_rule(_find_effect_by_route(accepted_dealing, profile, route, today), dealing)
    if unopposed.has_effect != "yes" and unopposed.effect in {Effect.THIRD_PARTY, Effect.RACE_NOTICE}:
        return unopposed
    return replace(effect, since=unopposed.since or effect.since)


def _judge_as_non_exclusive(
    dealing: Dealing, profile: LegalProfile, route: RecordalRoute, today: date
) -> LegalEffect | None:
    """Judge what is left of an exclusive licence without its constitutive recordal. None if nothing is known to be.

    The result is never "yes", because the licence that was granted excludes nobody.
    """
    fallback = find_non_exclusive_fallback(profile, dealing.kind)
    may_be_invalid = dealing.refusal not in {"", "licence-not-recordable"} and dealing.rank is None
    if fallback is None or may_be_invalid:
        return None

    remainder = find_legal_effect(replace(dealing, is_exclusive=False), profile, route, today)
    if remainder.has_effect == "yes":
        reason = "binds-as-non-exclusive"
    elif remainder.reason == "not-against-others-without-entry":
        reason = "valid-as-non-exclusive"
    else:
        return None if remainder.validity == "not-passed" or remainder.reason == "sort-not-recorded" else remainder

    exclusive_rule = find_effect_rule(profile, dealing.kind, "license", is_exclusive=True)
    grounds = (*cite_rule(fallback), *remainder.grounds, *cite_rule(exclusive_rule))
    return LegalEffect(Effect.CONSTITUTIVE, "no", None, reason, (), grounds, "between-parties")


def limit_effect(effect: LegalEffect, limit: LegalEffect) -> LegalEffect:
    """Reduce an effect to at most `limit`, where "no" is less than "unknown", and that less than "yes".

    A limit of "yes" adds its grounds, can postpone the first day, and replaces the reason if it has one.
    """
    leaves_less = limit.validity == "not-passed" and effect.validity != "not-passed"
    leaves_more = effect.validity == "not-passed" and limit.validity != "not-passed"
    explains_better = limit.reason in _INCURABLE_REASONS and not leaves_more
    if effect.has_effect == "no" and not leaves_less and not explains_better:
        return effect
    if limit.has_effect == "no":
        return replace(limit, effect=effect.effect, grounds=_merge_grounds(limit, effect))
    if effect.has_effect == "unknown":
        missing_facts = merge_missing_facts(effect.missing_facts, limit.missing_facts)
        return replace(effect, grounds=_merge_grounds(effect, limit), missing_facts=missing_facts)
    if limit.has_effect == "unknown":
        return replace(limit, effect=effect.effect, grounds=_merge_grounds(limit, effect))

    since = max(filter(None, (effect.since, limit.since)), default=None)
    if not limit.reason or effect.reason in {"licence-outranked-in-part", "licence-subject-to-rival"}:
        return replace(effect, since=since, grounds=_merge_grounds(effect, limit))
    return replace(
        effect,
        since=since,
        reason=limit.reason,
        placeholder_values=limit.placeholder_values,
        grounds=_merge_grounds(limit, effect),
    )


def _cite_application_rule(effect: LegalEffect, dealing: Dealing) -> LegalEffect:
    """Put the rule for applications before that for granted rights, unless an assumption or a treaty decides."""
    if dealing.application_rule is None or not effect.grounds:
        return effect
    deciding_fact = effect.grounds[0]
    if deciding_fact.confidence is Confidence.ASSUMED or deciding_fact.path == IB_LICENCE_EFFECT:
        return effect
    return replace(effect, grounds=(*cite_rule(dealing.application_rule), *effect.grounds))


def _merge_grounds(first: LegalEffect, second: LegalEffect) -> tuple[CitedFact, ...]:
    return tuple(dict.fromkeys((*first.grounds, *second.grounds)))


def choose_decisive_flaw(flaw: str, new_flaw: str) -> str:
    """Choose which of two flaws counts; either may be empty. A decision on the title overrides a mere doubt."""
    return new_flaw if new_flaw in OVERTURNED and FLAWS.get(flaw) != "no" else flaw


def build_flawed_effect(flaw: str) -> LegalEffect:
    """Build the effect of an entry with this flaw."""
    is_undone = OVERTURNED.get(flaw) == "no"
    return LegalEffect(None, FLAWS[flaw], None, flaw, validity="not-passed" if is_undone else "")


def build_ended_effect(end: EndOfEffect, profile: LegalProfile, kind: Kind) -> LegalEffect:
    """Build the effect of an act that has ended. If the right expired, cite its term of protection."""
    protection = profile.protection.get(kind) if end.is_expiry else None
    grounds: tuple[CitedFact, ...] = ()
    if protection:
        grounds = (build_ground(f"registers.{kind.value}.protection.term", protection.term),)
    elif end.reason == "ended-with-parent" and profile.has(clauses.SUBLICENCE_SURVIVAL):
        grounds = cite_rule(find_rule(profile, kind, SUBLICENCE_SURVIVES))
    return LegalEffect(None, "no", None, end.reason, (("on", end.day.isoformat()),), grounds)


def classify_standing(has_effect: str, reason: str) -> Standing:
    """Classify an act by whether it has effect, and why."""
    if has_effect == "unknown":
        return "contested" if reason in FLAWS else "unknown"
    if has_effect == "yes":
        return "in-effect"
    return "ended" if reason in END_REASONS else "no-effect"


def is_effective_though_unrecordable(reason: str, ground_paths: Iterable[str]) -> bool:
    """Return whether an effect by contract is that of a licence of a type that the office does not record.

    Only the dealing's own rule counts. It precedes the grounds that a head licence adds.
    """
    own_rule = next((path for path in ground_paths if path != IB_LICENCE_EFFECT and ".application." not in path), "")
    return reason == "by-contract" and own_rule.endswith(".unrecordable_binds")


def _find_effect_by_route(dealing: Dealing, profile: LegalProfile, route: RecordalRoute, today: date) -> LegalEffect:
    """Decide whether the entry counts as a recordal at this office, and apply the office's law to it."""
    is_entered = dealing.entered_on is not None
    if route is not RecordalRoute.INTERNATIONAL or not profile.knows(dealing.kind):
        counts_here = route in {RecordalRoute.OWN, RecordalRoute.SHARED}
        return _apply_office_law(dealing, profile, is_recorded=is_entered and counts_here, today=today)

    # The international register is authoritative for the holder of a designation, and for no other right (Madrid
    # Protocol Art. 9, Rule 27; Hague Geneva Act Art. 16).
    has_wipo_clause = profile.has(clauses.EFFECT_OF_WIPO_RECORDAL)
    if has_wipo_clause and dealing.is_national_right:
        return _apply_office_law(dealing, profile, is_recorded=False, today=today)
    if dealing.verb == "assign" and (has_wipo_clause or dealing.is_madrid_designation):
        return _apply_office_law(dealing, profile, is_recorded=is_entered, today=today)
    if dealing.verb != "license":
        # The office files say nothing of other dealings that are recorded at the International Bureau.
        return LegalEffect(None, "unknown", None, "international-entry-not-stated")
    return _judge_international_licence(dealing, profile, today)


def _is_barred_only_by_model(dealing: Dealing, profile: LegalProfile, route: RecordalRoute, today: date) -> bool:
    """Return whether a mere rule of the model refused a recordal that could have given the dealing effect here."""
    # The model's WIPO records no holder for a designation whose office shows other owners.
    is_matter_for_wipo = dealing.refusal == "office-not-concerned" and route is RecordalRoute.INTERNATIONAL
    is_model_refusal = dealing.refusal in _MODEL_REFUSALS or is_matter_for_wipo
    if not is_model_refusal or not profile.has(clauses.EFFECT_OF_MODEL_REFUSAL):
        return False
    recorded_dealing = replace(dealing, refusal="", entered_on=today)
    return _find_effect_by_route(recorded_dealing, profile, route, today).has_effect != "no"


def _judge_international_licence(dealing: Dealing, profile: LegalProfile, today: date) -> LegalEffect:
    """Judge a licence that was submitted to the International Bureau. Where that is ignored, it is unrecorded."""
    recognition = find_rule(profile, dealing.kind, IB_LICENCE_EFFECT)
    if recognition.value:
        effect = _apply_office_law(dealing, profile, is_recorded=dealing.entered_on is not None, today=today)
        return replace(effect, grounds=(*cite_rule(recognition), *effect.grounds))

    effect = _apply_office_law(dealing, profile, is_recorded=False, today=today)
    if effect.has_effect == "yes":
        return replace(effect, grounds=(*effect.grounds, *cite_rule(recognition)))
    if recognition.value is None:
        if effect.reason == "note-only":
            return effect
        missing_facts = merge_missing_facts(recognition.missing_facts, effect.missing_facts)
        return LegalEffect(None, "unknown", None, "international-entry-not-stated", missing_facts=missing_facts)

    opt_out = find_rule(profile, dealing.kind, "madrid.ib_licence_opt_out")
    grounds = (*cite_rule(recognition), *cite_rule(opt_out), *effect.grounds)
    if effect.has_effect == "unknown":
        return replace(effect, grounds=grounds)
    return LegalEffect(Effect.NONE, "no", None, _OPT_OUT_REASONS[opt_out.value], (), grounds, effect.validity)


def cite_rule(rule: Rule) -> tuple[CitedFact, ...]:
    """Cite the rule's fact as a ground, or nothing if it is missing."""
    return () if rule.fact is None else (build_ground(rule.path, rule.fact),)


def build_ground(path: str, fact: Fact[object]) -> CitedFact:
    """Cite the fact at this path as a ground, with its value written as in the office file."""
    return CitedFact(path, _format_value(fact.value), fact.source, fact.as_of, fact.confidence, fact.note)


_OPT_OUT_REASONS: Final[Mapping[OptOut | None, str]] = {
    OptOut.BY_LAW: "international-entry-ignored-by-law",
    OptOut.BY_DECLARATION: "international-entry-ignored-by-declaration",
    None: "international-entry-ignored",
}

_UNRECORDABLE_REASONS: Final = frozenset({"licence-not-recordable", "sublicence-not-recordable", "partial-not-allowed"})
"""Refusals because the register does not record such an act at all. They say nothing about the act's validity."""

_MODEL_REFUSALS: Final = frozenset({"beyond-parent-licence", "term-beyond-right", "share-too-fine", "parts-abroad"})
"""Refusals that no office's fact demands. A real office may record the dealing, in full or cut back."""


def _apply_office_law(dealing: Dealing, profile: LegalProfile, *, is_recorded: bool, today: date) -> LegalEffect:
    """Apply the rule for the class of effect that the profile states, to a recorded or an unrecorded dealing."""
    is_refused_for_type = dealing.refusal == "licence-not-recordable"
    if exemption := find_recordal_exemption(profile, dealing.kind, dealing.verb, is_exclusive=dealing.is_exclusive):
        refusal = "" if is_refused_for_type else dealing.refusal
        return _judge_declaratory(replace(dealing, refusal=refusal), profile, cite_rule(exemption)[0], today)

    rule = find_effect_rule(
        profile, dealing.kind, dealing.verb, is_exclusive=dealing.is_exclusive, is_succession=dealing.is_succession
    )
    if rule.value is None:
        return _judge_without_rule(dealing, profile, rule, is_recorded=is_recorded)
    (citation,) = cite_rule(rule)
    exemption_rule = find_rule(profile, dealing.kind, UNRECORDABLE_BINDS)
    # This office would have exempted a type that it does not record, so such a refusal is another office's.
    is_recordable_here = is_refused_for_type and exemption_rule.value
    if dealing.refusal in _UNRECORDABLE_REASONS and rule.value is not Effect.NONE and not is_recordable_here:
        facts = (("refusal", dealing.refusal),)
        missing_facts = exemption_rule.missing_facts if is_refused_for_type else ()
        return LegalEffect(rule.value, "unknown", None, "sort-not-recorded", facts, (citation,), "", missing_facts)

    rules = _RULES_IF_RECORDED if is_recorded else _RULES_IF_UNRECORDED
    effect = rules[rule.value](dealing, profile, citation, today)
    if dealing.refusal and effect.validity == "between-parties":
        return replace(effect, validity="")  # whatever barred the recordal may affect the contract too
    return effect


def _judge_without_rule(dealing: Dealing, profile: LegalProfile, rule: Rule, *, is_recorded: bool) -> LegalEffect:
    """Judge a dealing whose class of effect is not known. A recorded succession is effective under every class."""
    if rule.fact is not None:
        reason = "national-law-decides"
    elif not profile.is_known:
        reason = "law-unknown"
    elif dealing.is_succession and is_recorded:
        return LegalEffect(None, "yes", dealing.entered_on, "succession-recorded", missing_facts=rule.missing_facts)
    elif dealing.verb == "pledge":
        reason = "class-not-stated"
    else:
        reason = "rule-not-stated"
    return LegalEffect(None, "unknown", None, reason, grounds=cite_rule(rule), missing_facts=rule.missing_facts)


_Rule = Callable[[Dealing, LegalProfile, CitedFact, date], LegalEffect]


def _judge_constitutive_recorded(
    dealing: Dealing, _profile: LegalProfile, citation: CitedFact, _today: date
) -> LegalEffect:
    return LegalEffect(Effect.CONSTITUTIVE, "yes", dealing.entered_on, "made-by-entry", grounds=(citation,))


def _judge_third_party_recorded(
    dealing: Dealing, _profile: LegalProfile, citation: CitedFact, _today: date
) -> LegalEffect:
    return LegalEffect(Effect.THIRD_PARTY, "yes", dealing.entered_on, "against-others-from-entry", grounds=(citation,))


def _judge_race_notice_recorded(
    dealing: Dealing, profile: LegalProfile, citation: CitedFact, _today: date
) -> LegalEffect:
    """Date the effect from the contract if recorded in time, else from the recordal, so an interim buyer wins."""
    time_limit = find_rule(profile, dealing.kind, RECORD_WITHIN)
    if time_limit.value is None:
        return _build_effect_without_time_limit(time_limit, citation)
    assert dealing.entered_on is not None, dealing

    facts = (("term", _format_value(time_limit.value)),)
    grounds = (citation, *cite_rule(time_limit))
    if dealing.entered_on <= add_term(dealing.contract_on, time_limit.value):
        return LegalEffect(Effect.RACE_NOTICE, "yes", dealing.contract_on, "recorded-in-time", facts, grounds)
    return LegalEffect(Effect.RACE_NOTICE, "yes", dealing.entered_on, "recorded-late", facts, grounds)


def _judge_race_notice_unrecorded(
    dealing: Dealing, profile: LegalProfile, citation: CitedFact, today: date
) -> LegalEffect:
    time_limit = find_rule(profile, dealing.kind, RECORD_WITHIN)
    if time_limit.value is None:
        return _build_effect_without_time_limit(time_limit, citation)

    facts = (("term", _format_value(time_limit.value)),)
    grounds = (citation, *cite_rule(time_limit))
    if today <= add_term(dealing.contract_on, time_limit.value):
        return LegalEffect(Effect.RACE_NOTICE, "unknown", None, "time-to-record-runs", facts, grounds)
    return LegalEffect(Effect.RACE_NOTICE, "no", None, "not-recorded-in-time", facts, grounds, "between-parties")


def _build_effect_without_time_limit(time_limit: Rule, citation: CitedFact) -> LegalEffect:
    missing_facts = time_limit.missing_facts
    return LegalEffect(Effect.RACE_NOTICE, "unknown", None, "time-not-stated", (), (citation,), "", missing_facts)


def _judge_declaratory(dealing: Dealing, _profile: LegalProfile, citation: CitedFact, _today: date) -> LegalEffect:
    if dealing.refusal:
        facts = (("refusal", dealing.refusal),)
        return LegalEffect(Effect.DECLARATORY, "unknown", None, "refused-yet-by-contract", facts, (citation,))
    reason = "by-succession" if dealing.is_succession else "by-contract"
    return LegalEffect(Effect.DECLARATORY, "yes", dealing.contract_on, reason, (), (citation,), "without-recordal")


def _judge_informational(_dealing: Dealing, _profile: LegalProfile, citation: CitedFact, _today: date) -> LegalEffect:
    return LegalEffect(Effect.NONE, "no", None, "note-only", (), (citation,), "between-parties")


def _judge_constitutive_unrecorded(
    _dealing: Dealing, _profile: LegalProfile, citation: CitedFact, _today: date
) -> LegalEffect:
    return LegalEffect(Effect.CONSTITUTIVE, "no", None, "not-made-without-entry", (), (citation,), "not-passed")


def _judge_third_party_unrecorded(
    _dealing: Dealing, _profile: LegalProfile, citation: CitedFact, _today: date
) -> LegalEffect:
    reason = "not-against-others-without-entry"
    return LegalEffect(Effect.THIRD_PARTY, "no", None, reason, (), (citation,), "between-parties")


_RULES_IF_RECORDED: Final[Mapping[Effect, _Rule]] = {
    Effect.CONSTITUTIVE: _judge_constitutive_recorded,
    Effect.THIRD_PARTY: _judge_third_party_recorded,
    Effect.RACE_NOTICE: _judge_race_notice_recorded,
    Effect.DECLARATORY: _judge_declaratory,
    Effect.NONE: _judge_informational,
}
"""The rule for each class of effect, if a recordal counts at the office."""

_RULES_IF_UNRECORDED: Final[Mapping[Effect, _Rule]] = {
    Effect.CONSTITUTIVE: _judge_constitutive_unrecorded,
    Effect.THIRD_PARTY: _judge_third_party_unrecorded,
    Effect.RACE_NOTICE: _judge_race_notice_unrecorded,
    Effect.DECLARATORY: _judge_declaratory,
    Effect.NONE: _judge_informational,
}
"""The rule for each class of effect, if no recordal counts at the office."""


def _format_value(value: object) -> str:
    """Format a value as the office file writes it."""
    match value:
        case bool():
            return "yes" if value else "no"
        case Enum():
            return str(value.value)
        case Term():
            parts = ((value.years, "year"), (value.months, "month"), (value.days, "day"))
            return " ".join(f"{count} {unit}{'' if count == 1 else 's'}" for count, unit in parts if count)
        case _:
            return str(value)
