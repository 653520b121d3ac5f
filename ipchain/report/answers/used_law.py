"""Lists the facts of the offices' law that an answer used, so that the workbench can offer to change them.

A clause that cites the law keeps its `Grounds` or its `EffectShown` objects as an argument that is not printed.
"""

from collections.abc import Iterator
from typing import Final, NamedTuple

from ipchain.foundation.names import OfficeId
from ipchain.foundation.trace import EffectShown
from ipchain.report.answers.model import QuestionReply
from ipchain.rights.legal_effects.legal_effect import COUNTS_AS_RECORDAL
from ipchain.rights.office_law.grounds import Grounds
from ipchain.rights.office_law.legal_profile import Kind
from ipchain.scenario.completing.law_points import restrict_to_kind
from ipchain.sentences.sentence import Sentence
from ipchain.simulator.facts.run_facts import RunFacts

REASONS_FOR_LACK_OF_RECORDAL: Final = frozenset(
    {
        "not-made-without-entry",
        "binds-as-non-exclusive",
        "valid-as-non-exclusive",
        "not-against-others-without-entry",
        "time-to-record-runs",
        "not-recorded-in-time",
        "international-entry-ignored",
        "international-entry-ignored-by-law",
        "international-entry-ignored-by-declaration",
    }
)
"""Only the law on recordal keeps such a dealing from binding all third parties."""


class UsedFact(NamedTuple):
    """A fact of one office's law. `path` is that for the kind of right, even if the file states it for all kinds."""

    office: OfficeId
    path: str


def list_used_facts(run: RunFacts, reply: QuestionReply) -> tuple[UsedFact, ...]:
    """List the facts that the grounds of an answer cite, and the rule on shared entries where it could decide."""
    return tuple(dict.fromkeys(_walk_cited_facts(run, reply.grounds)))


def _walk_cited_facts(run: RunFacts, argument: object) -> Iterator[UsedFact]:
    if isinstance(argument, Sentence):
        yield from _walk_cited_facts(run, tuple(argument.arguments.values()))
    elif isinstance(argument, tuple):
        for part in argument:
            yield from _walk_cited_facts(run, part)
    elif isinstance(argument, Grounds):
        yield from _list_facts_of_grounds(run, argument)
    elif isinstance(argument, EffectShown):
        yield from _list_facts_of_effect(run, argument)


def _list_facts_of_grounds(run: RunFacts, grounds: Grounds) -> Iterator[UsedFact]:
    if grounds.office not in run.all_profiles:
        return
    # Grounds cite transitional law under the path of today's rule, where a change would not reach the right.
    optional_facts = run.all_profiles[grounds.office].legal.facts
    transitional_facts = [(path, fact) for path, fact in optional_facts.items() if "_before." in path]
    for path, fact in grounds.facts:
        if fact is None:
            continue
        own_path = next((older_path for older_path, older in transitional_facts if older is fact), path)
        yield UsedFact(grounds.office, restrict_to_kind(own_path, grounds.kind))


def _list_facts_of_effect(run: RunFacts, effect: EffectShown) -> Iterator[UsedFact]:
    right = run.law.state.rights.get(effect.right)
    kind: Kind | None = right.kind if right else None
    for path, *_ in effect.grounds:
        yield UsedFact(effect.office, restrict_to_kind(path, kind))

    is_entered_elsewhere = (
        effect.recorded_at != effect.office and run.requests.get_step_or_entry_outcome(effect.act) == "committed"
    )
    lacks_recordal = effect.verb in {"assign", "license"} and effect.reason in REASONS_FOR_LACK_OF_RECORDAL
    if is_entered_elsewhere and lacks_recordal and _share_a_ledger(run, effect.office, effect.recorded_at):
        yield UsedFact(effect.office, COUNTS_AS_RECORDAL)


def _share_a_ledger(run: RunFacts, first: OfficeId, second: OfficeId) -> bool:
    return any({first, second} <= ledger.profiles.keys() for ledger in run.ledgers.values() or (run,))
