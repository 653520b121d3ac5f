"""Names the points of law that an office's file lacks, and finds those that decide what a party owes.

A missing fact is an office and a dotted path in its file, such as `transfer.effect`. It becomes the ground "the
simulator does not know ... under Japanese law". `ipchain.rights` finds those that decide an effect, an owner or a
status.
"""

from collections.abc import Iterator
from typing import Final

from ipchain.report.answers.legal_names import ground_clause, name_law
from ipchain.report.answers.tags import Tag
from ipchain.rights.dealings.regional_territory import PARTIAL_TERRITORY
from ipchain.rights.legal_effects.dealing_law import MissingFacts
from ipchain.rights.maintenance.accounts import DutyAccount
from ipchain.rights.office_law import clauses
from ipchain.rights.prosecution.challenges import EARLY_OPPOSITION
from ipchain.rights.records.items import ROYALTY
from ipchain.sentences.clauses import answer_clause
from ipchain.sentences.sentence import Sentence
from ipchain.simulator.facts.run_facts import RunFacts

_DEALING_POINTS: Final = {
    "transfer.effect": "assignment",
    "licence.effect": "licence",
    "pledge_effect": "pledge",
    "succession_effect": "succession",
    "sublicence_survives": "sublicence",
    "knowledge_counts": "notice",
    "unrecordable_binds": "unrecordable",
    "record_within": "record-within",
    "recordal_from": "recordal-from",
    "ib_licence_effect": "licence-at-wipo",
}
"""The end of the sentence key for each point of the law on dealings, by a fragment of its path."""


def name_point_of_law(fact_path: str) -> Sentence:
    """Put into words the dotted path of a fact in a legal profile."""
    for fragment, point in _DEALING_POINTS.items():
        if fragment in fact_path:
            return answer_clause(f"point-dealing-{point}")

    if fact_path == PARTIAL_TERRITORY:
        return answer_clause("point-partial-territory")
    if fact_path == EARLY_OPPOSITION:
        return answer_clause("point-early-opposition")
    if fact_path.endswith(".member"):
        return answer_clause(f"point-member-{fact_path.partition('.')[0]}")
    # The remaining paths end in GROUP.SUBJECT.KEY, where SUBJECT is a duty, a ground of challenge or the like.
    *_, group, subject, key = fact_path.split(".")
    if subject == "priority":
        return answer_clause("point-priority-of-co-owners")
    if "duties" in fact_path or subject == "royalties":
        return answer_clause(f"point-duty-{'due' if key in {'runs_from', 'grace'} else key}", duty=subject)
    if subject == "restoration":
        return answer_clause("point-restoration-of-priority" if "priority" in key else "point-restoration")
    if group == "challenges":
        return answer_clause(f"point-{key}", ground=subject)
    return answer_clause(f"point-consent-{key}", ground=subject)


def explain_missing_facts(run: RunFacts, missing_facts: MissingFacts) -> Iterator[Sentence]:
    """Name each point of law on which an answer depends. Skip offices without a file: all their law is unknown."""
    points = (
        (office, name_point_of_law(path)) for office, path in missing_facts if run.all_profiles[office].legal.is_known
    )
    for office, point in dict.fromkeys(points):
        yield ground_clause("fact-decides", laws=name_law(run, office), point=point, tags=Tag.MISSING_LAW)


def find_missing_for_royalty(run: RunFacts, account: DutyAccount) -> MissingFacts:
    """Find the missing facts that decide how much of a royalty is owed, or to whom."""
    if account.duty != ROYALTY or not run.all_profiles[account.office].legal.has(clauses.MISSING_ROYALTY_FACTS):
        return ()

    missing_facts = []
    for note in run.law.state.find_account_right(account.right, account.office).items.missing_facts:
        if note.reference != account.reference:
            continue
        decides_creditors = note.path.endswith(".royalties.shared") and any(amount for _, amount in account.owed)
        decides_end = note.path.endswith(".royalties.after_end") and account.right_ended_on is not None
        if decides_creditors or decides_end:
            missing_facts.append((note.office, note.path))

    if account.ended_on is not None:
        for effect in run.law.effects.get(account.reference, ()):
            missing_facts += (
                (office, path) for office, path in effect.missing_facts if path.endswith(".sublicence_survives")
            )
    return tuple(missing_facts)
