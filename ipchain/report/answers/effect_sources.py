"""Chooses the legal provisions to cite for the effect of an act at one office.

An `EffectShown` lists as `grounds` the facts of the office's law on which it rests, each with its dotted path in the
office's file, and the deciding one first.
"""

from typing import Final

from ipchain.foundation.trace import EffectShown
from ipchain.report.answers.grounds import find_traced_facts
from ipchain.rights.legal_effects.legal_effect import IB_LICENCE_EFFECT, RecordalRoute
from ipchain.rights.office_law.legal_profile import Confidence, Effect, Fact, Kind
from ipchain.sentences.citation import cite_facts
from ipchain.sentences.clauses import join_clauses
from ipchain.sentences.sentence import Sentence
from ipchain.simulator.facts.run_facts import RunFacts

_ARTICLES_ON_CHANGE_OF_HOLDER: Final = {
    Kind.TRADE_MARK: "Madrid Protocol Art. 9",
    Kind.DESIGN: "Hague Geneva Act Art. 16(2)",
}


def cite_effect(run: RunFacts, effect: EffectShown) -> Sentence | None:
    """Cite the legal facts that decide an effect. Return None if it has no grounds.

    Further facts on which the effect rests are cited only if they are inferred rather than verified.
    """
    paths = [path for path, *_ in effect.grounds]
    grounds = list(zip(paths, find_traced_facts(run, effect), strict=True))
    if not grounds or effect.reason == "claim-settled":  # its facts only gave it the rank that it has lost
        return None

    # Usually the first fact decides alone. The second is needed too if a licence counts only as non-exclusive, or if
    # the first merely says that WIPO's recordal of a licence counts at this office.
    first_path, first_fact = grounds[0]
    deciding_count = 2 if effect.reason.endswith("-as-non-exclusive") else 1
    if (first_path, first_fact.value) == (IB_LICENCE_EFFECT, "yes") and len(grounds) > 1:
        if effect.validity == "without-recordal":
            del grounds[0]  # the licence needs no recordal, so WIPO's is beside the point
        else:
            deciding_count = 2

    facts: list[Fact[object]] = [fact for _, fact in grounds[:deciding_count]]
    # The grounds of a ranking always include the rule on notice (`knowledge_counts`). Cite it only where recordal
    # decides the effect against third parties.
    can_notice_matter = any(fact.value == Effect.THIRD_PARTY.value for fact in facts)
    for path, fact in grounds[deciding_count:]:
        is_relevant = can_notice_matter or not path.endswith(".knowledge_counts")
        if path.endswith("_licensee_protected") or (fact.confidence is Confidence.INFERRED and is_relevant):
            facts.append(fact)
    return join_clauses(cite_facts(facts))


def find_treaty_article(run: RunFacts, effect: EffectShown) -> str:
    """Find the article under which WIPO's recordal of an assignment counts for a designation. Empty if it does not."""
    if effect.verb != "assign" or effect.route != RecordalRoute.INTERNATIONAL.value or effect.has_effect != "yes":
        return ""
    right = run.law.state.rights.get(effect.right)
    if right is None or right.is_national_at(effect.office):
        return ""
    return _ARTICLES_ON_CHANGE_OF_HOLDER.get(right.kind, "")
