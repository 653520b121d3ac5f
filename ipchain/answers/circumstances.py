"""Faults as clauses of time: `while IP Australia was cut off`."""

from ipchain.experiment.facts.run_facts import FaultSpan, RunFacts
from ipchain.names import Micros, OfficeId
from ipchain.scenario.sections.faults import Broker, FullDisk, Partition
from ipchain.sentences.clauses import answer_clause
from ipchain.sentences.sentence import Sentence


def during(run: RunFacts, moment: Micros, office: OfficeId | None, *, is_named: bool = False) -> Sentence | None:
    """A fault in force at this moment that hit the office; None means any. One that `is_named` already is `it`."""
    for span in run.faults:
        is_hit = office is None or office in span.offices or isinstance(span.fault.what, Broker)
        if is_hit and span.from_us <= moment < span.until_us:
            return circumstance_of(run, span, is_named=is_named and span.offices == (office,))
    return None


def circumstance_of(run: RunFacts, span: FaultSpan, *, is_named: bool = False) -> Sentence:
    """One fault."""
    what, kind = span.fault.what, span.fault.kind
    if isinstance(what, Broker) and what.state == "down":
        return answer_clause("while-broker")
    is_cut = isinstance(what, Partition) and (what.groups or what.isolate is not None) and not what.every_us
    is_stopped = kind in ("crash", "pause") and not span.fault.can_miss
    if span.offices and (is_cut or is_stopped or isinstance(what, FullDisk) or kind == "slow"):
        key = f"while-own-{kind}" if is_named else f"while-{kind}"
        return answer_clause(key, offices=run.names.offices(span.offices), count=len(span.offices))
    return answer_clause("while-fault", fault=span.fault.id)
