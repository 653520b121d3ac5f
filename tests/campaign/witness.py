"""Puts a witness beside every shipped story: it may raise an alarm only where a final block is lost or contradicted.

python tests/campaign/witness.py [NAME ...]
"""

import sys

from ipchain.analysis.checkers.verdict import Finding
from ipchain.report.answers.compose import build_draft
from ipchain.scenario.files import list_shipped_scenarios
from ipchain.scenario.loader import load
from ipchain.simulator.facts.run_facts import RunFacts
from ipchain.simulator.runner import run


def main(names):
    false_alarms = 0
    for name in names or [name for name, _ in list_shipped_scenarios() if not name.startswith("comparisons/")]:
        if load(name).clock.is_dated:  # a witness needs continuous time
            continue
        facts = RunFacts(run(load(name, overrides=("witness={every: 50 ms}", "built_in=on")), keep_messages=False))
        (verdict,) = (one for one in facts.result.verdicts if one.id == "witness-agrees" and one.built_in)
        register = build_draft(facts).register_state
        has_failed = any(
            part.history.fork or part.history.dropped_by_refounding or part.history.rolled_back_entries
            for part in facts.ledgers.values() or (facts,)
        )
        false_alarms += verdict.finding is Finding.DOES_NOT_HOLD and not has_failed
        print(f"{name:44} {register:8} {verdict.finding.value:14} {verdict.observed}", flush=True)
    print(f"{false_alarms} false alarms")
    return bool(false_alarms)


if __name__ == "__main__":
    sys.exit(main(sys.argv[1:]))
