"""Tells a contract's first request from the further ones, and a step's own entry from its resubmitted copies.

Answers, reports and metrics all take this from here. The ledger has done the matching
(`ipchain.rights.dealings.contracts`).
"""

from collections.abc import Iterable

from ipchain.foundation.trace import EntryExecuted
from ipchain.rights.actions import VERBS, Assign, Record
from ipchain.rights.records.recorded_act import RecordedAct
from ipchain.scenario.sections.steps import Step


def map_further_entries(dealings: Iterable[RecordedAct]) -> dict[str, str]:
    """Map each entry about a contract that had already taken effect to the reference by which it did.

    `dealings` are in the order of execution. The keys are hexadecimal digests, as in the trace. If each register has
    its own title, an assignment that one office has refused is still the contract of the requests at the others.
    """
    first_acts: dict[tuple[str, str], RecordedAct] = {}
    first_references = {}
    for act in dealings:
        if not act.contract:
            continue
        key = (act.action.right.partition("/")[0], act.contract)
        is_own_title_sale = isinstance(act.action, Assign) and bool(act.coverage)
        if key in first_acts and _is_second_attempt(act, first_acts[key]):
            del first_acts[key]
        if is_own_title_sale or (not act.refusal and not isinstance(act.action, Record)):
            first_acts.setdefault(key, act)
        first_act = first_acts.get(key, act)
        if first_act.entry != act.entry:
            first_references[act.entry.hex()] = first_act.reference
    return first_references


def _is_second_attempt(act: RecordedAct, first_act: RecordedAct) -> bool:
    """Return whether another written step asks the office again that refused a contract's first request."""
    return bool(first_act.refusal) and act.register == first_act.register and not act.first_reference


def is_resubmitted_copy(entry: EntryExecuted, step: Step | None) -> bool:
    """Return whether a retry storm took this step to another office, whose entry then has the same reference."""
    if step is None or (entry.reference, entry.verb) != (step.id, step.verb):
        return False
    return entry.signer != step.office and entry.verb in VERBS
