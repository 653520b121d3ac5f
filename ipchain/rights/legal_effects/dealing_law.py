"""Finds the rule by which an office's law judges a dealing, and decides whether that rule is known.

From the edition 2027-03 on, a fact that cites the law of another kind of right counts as missing. An unverified fact
does not.

Not here: what the rule means for one dealing (`legal_effect`) or for rival deals (`ranking`).
"""

from typing import Any, Final, Literal

from msgspec import Struct

from ipchain.foundation.names import OfficeId
from ipchain.rights.office_law import clauses
from ipchain.rights.office_law.legal_profile import Effect, Fact, Kind, LegalProfile, resolve_fact_path

PLEDGE_EFFECT: Final = "registers.KIND.rank.pledge_effect"
EXCLUSIVE_LICENCE_EFFECT: Final = "registers.KIND.rank.exclusive_licence_effect"
NON_EXCLUSIVE_REMAINS: Final = "registers.KIND.rank.non_exclusive_licence_remains"
KNOWLEDGE_COUNTS: Final = "registers.KIND.rank.knowledge_counts"
SUCCESSION_EFFECT: Final = "registers.KIND.rank.succession_effect"
SUBLICENCE_SURVIVES: Final = "registers.KIND.rank.sublicence_survives"
LICENSEE_PROTECTED: Final = "registers.KIND.rank.non_exclusive_licensee_protected"
UNRECORDABLE_BINDS: Final = "registers.KIND.rank.unrecordable_binds"
RECORD_WITHIN: Final = "transfer.record_within"

DealingVerb = Literal["assign", "license", "pledge"]

MissingFacts = tuple[tuple[OfficeId, str], ...]
"""The facts that would decide a question and are not known, each as an office and a path in its file."""


class Rule(Struct, frozen=True):
    """A point of one office's law for one kind of right. If `fact` is None, `path` is where the file would state it."""

    office: OfficeId
    path: str
    fact: Fact[Any] | None

    @property
    def value(self) -> Any:
        """The value of the fact. None if it is missing, or only refers to the law of each state."""
        return None if self.fact is None or self.fact.value is Effect.NATIONAL else self.fact.value

    @property
    def missing_facts(self) -> MissingFacts:
        """The rule itself if it is not known; otherwise empty."""
        return ((self.office, self.path),) if self.value is None else ()


def find_rule(profile: LegalProfile, kind: Kind, path: str) -> Rule:
    """Find the office's rule at a path for this kind of right. This alone decides whether a dealing's law is known."""
    fact = profile.fact(path, kind)
    if fact is not None and fact.is_placeholder:
        fact = None
    if not path.startswith(("licence.", "transfer.")):
        return Rule(profile.office, resolve_fact_path(path, kind), fact)

    kind_path = f"{path}_by_kind.{kind.value}"
    if fact is None or (fact.borrowed_from and profile.has(clauses.NO_BORROWED_FACTS)):
        return Rule(profile.office, kind_path, None)
    return Rule(profile.office, kind_path if profile.fact(kind_path) else path, fact)


def find_effect_rule(
    profile: LegalProfile, kind: Kind, verb: DealingVerb, *, is_exclusive: bool = False, is_succession: bool = False
) -> Rule:
    """Find the rule that states the effect of recording such a dealing."""
    if verb == "pledge":
        return find_rule(profile, kind, PLEDGE_EFFECT)
    if is_succession:
        return find_rule(profile, kind, SUCCESSION_EFFECT)
    if is_exclusive and profile.has(clauses.EFFECT_OF_EXCLUSIVE_LICENCE):
        # A file states this only where exclusive licences differ from others.
        rule = find_rule(profile, kind, EXCLUSIVE_LICENCE_EFFECT)
        if rule.fact is not None:
            return rule
    return find_rule(profile, kind, "licence.effect" if verb == "license" else "transfer.effect")


def find_rank_rule(profile: LegalProfile, kind: Kind, path: str, *, is_licence: bool) -> Rule:
    """Find the rule on notice or on the day of a recordal. A file states one for licences only where they differ."""
    if is_licence:
        rule = find_rule(profile, kind, path.replace(".rank.", ".rank.licence_"))
        if rule.fact is not None:
            return rule
    return find_rule(profile, kind, path)


def is_notice_decisive(
    profile: LegalProfile, kind: Kind, verb: DealingVerb, *, is_exclusive: bool = False, is_succession: bool = False
) -> bool:
    """Return whether the law is known to protect only acquirers without notice against such an unrecorded dealing."""
    effect = find_effect_rule(profile, kind, verb, is_exclusive=is_exclusive, is_succession=is_succession).value
    if effect is Effect.RACE_NOTICE:
        return True
    notice_rule = find_rank_rule(profile, kind, KNOWLEDGE_COUNTS, is_licence=verb == "license")
    return effect is Effect.THIRD_PARTY and bool(notice_rule.value)


def find_non_exclusive_fallback(profile: LegalProfile, kind: Kind) -> Rule | None:
    """Find the rule by which an exclusive licence is a non-exclusive one until its constitutive recordal, if any."""
    fallback = find_rule(profile, kind, NON_EXCLUSIVE_REMAINS)
    if fallback.value and find_effect_rule(profile, kind, "license", is_exclusive=True).value is Effect.CONSTITUTIVE:
        return fallback
    return None


def find_application_rule(profile: LegalProfile, kind: Kind, verb: DealingVerb, *, is_exclusive: bool = False) -> Rule:
    """Find the rule on such a dealing in an application. Without one, the rules for granted rights apply."""
    if is_exclusive:
        rule = find_rule(profile, kind, "registers.KIND.application.exclusive_license")
        if rule.fact is not None:
            return rule
    return find_rule(profile, kind, f"registers.KIND.application.{verb}")


def find_recordal_exemption(profile: LegalProfile, kind: Kind, verb: DealingVerb, *, is_exclusive: bool) -> Rule | None:
    """Find the rule by which a licence of a type that this office does not record binds third parties, if any.

    It applies wherever the licence was submitted (Japan's Patent Act Art. 99).
    """
    if verb != "license":
        return None
    unrecordable_types = {(fact.value.kind, fact.value.exclusive) for fact in profile.licence.unrecordable}
    recordable = profile.fact("licence.recordable", kind) or profile.licence.recordable
    if recordable.value and (kind, is_exclusive) not in unrecordable_types:
        return None
    exemption = find_rule(profile, kind, UNRECORDABLE_BINDS)
    return exemption if exemption.value else None


def merge_missing_facts(*groups: MissingFacts) -> MissingFacts:
    """Join groups of missing facts in order, each fact once."""
    return tuple(dict.fromkeys(fact for group in groups for fact in group))
