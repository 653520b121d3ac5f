"""Run ten short scenarios over MQTT beside four busy processes, and compare every verdict with the simulation's.

    python -m tests.campaigns.busy_computer [SCENARIO ...] [--busy 4] [--speed 3]

A verdict may differ only by being NOT TESTED because of lateness, and not even that if it is an observed outcome: a
check without a time bound that holds in the simulation, in a live run whose steps all ended as they did there.
Outcomes that are themselves timeouts are exempt. If a late run's steps ended otherwise, a built-in invariant may also
have had nothing to check.

Exits with 1 if a verdict is wrong, and with 3 if a run was aborted or none was late, because then too little was shown.
"""

import argparse
import signal
import subprocess
import sys
from contextlib import ExitStack, contextmanager
from fractions import Fraction

from ipchain.analysis.checkers.verdict import Finding
from ipchain.foundation.trace import StepDecided
from ipchain.scenario.loader import load, load_for_real_time
from ipchain.sentences.sentence import iter_clauses
from ipchain.simulator.runner import run

SCENARIOS = (
    "tour",
    "holders-key",
    "deferred-design",
    "goods-at-customs",
    "licence-before-the-sale",
    "renewal-storm",
    "royalty-in-grace",
    "work-and-secret",
    "asia-cut-off",
    "stolen-signers",
)
TIMEOUTS = {"not-committed", "lapsed", "too-late"}
SPIN = "import os\nparent = os.getppid()\nwhile os.getppid() == parent: pass"


@contextmanager
def keep_busy(process_count):
    with ExitStack() as stack:
        for _ in range(process_count):
            process = stack.enter_context(subprocess.Popen((sys.executable, "-c", SPIN)))
            stack.callback(process.kill)
        yield


def list_step_results(result):
    return {event.step: (event.outcome, event.reason) for _, event in result.trace if type(event) is StepDecided}


def list_observed_outcomes(simulated, live):
    """List the ids of the checks that no lateness excuses."""
    step_results = list_step_results(live)
    are_all_decided = all(step.id in step_results for step in live.scenario.steps)
    if not live.is_complete or not are_all_decided or step_results != list_step_results(simulated):
        return set()

    passing_ids = {verdict.id for verdict in simulated.verdicts if verdict.finding is Finding.HOLDS}
    ids = set()
    for expectation in live.scenario.expect:
        has_time_bound = expectation.within_us or expectation.during or expectation.outside_faults
        is_outcome = expectation.kind not in {"limit", "eventually", "always", "never", "violates"}
        step = getattr(expectation.check, "step", None) or getattr(expectation.check, "proposal", None)
        is_timeout = not TIMEOUTS.isdisjoint(step_results.get(step, ()))
        if is_outcome and not has_time_bound and not is_timeout:
            ids.add(expectation.id)
    return ids & passing_ids


def compare_verdicts(simulated, live):
    """Return the verdicts that lateness left untested, and those that are wrong."""
    expected = {verdict.id: verdict.finding for verdict in simulated.verdicts}
    observed_outcomes = list_observed_outcomes(simulated, live)
    has_diverged = live.live.lateness.exceeds_allowance and list_step_results(live) != list_step_results(simulated)
    untested, wrong = [], []
    for verdict in live.verdicts:
        if verdict.finding is expected.get(verdict.id):
            continue
        is_late = any(clause.key == "run.late" for clause in iter_clauses(verdict.observed))
        is_idle = has_diverged and verdict.built_in and not verdict.checks
        is_excused = verdict.finding is Finding.NOT_TESTED and (is_late or is_idle or live.ended == "late")
        (untested if is_excused and verdict.id not in observed_outcomes else wrong).append(verdict)
    return untested, wrong


def main():
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("scenarios", nargs="*", default=SCENARIOS)
    parser.add_argument("--busy", type=int, default=4, help="the number of busy processes")
    parser.add_argument("--speed", type=Fraction, default=Fraction(3))
    arguments = parser.parse_args()

    signal.signal(signal.SIGTERM, signal.default_int_handler)
    wrong_count = late_count = aborted_count = 0
    for name in arguments.scenarios:
        scenario = load_for_real_time(load(name))
        simulated = run(scenario, measured=False)
        with keep_busy(arguments.busy):
            live = run(scenario, transport="mqtt", speed=arguments.speed, measured=False)

        untested, wrong = compare_verdicts(simulated, live)
        lateness = live.live.lateness
        wrong_count += len(wrong)
        late_count += lateness.exceeds_allowance
        aborted_count += not live.is_complete
        print(
            f"{name}: {live.finding.value}, {live.ended}; stalls {len(lateness.stalls)}, "
            f"worst {lateness.worst_us // 1000} ms of {lateness.allowed_us // 1000} allowed; "
            f"checks {len(live.verdicts)}, observed outcomes {len(list_observed_outcomes(simulated, live))}"
        )
        for label, verdicts in (("untested", untested), ("WRONG", wrong)):
            for verdict in verdicts:
                print(f"  {label}: {verdict.id} ({verdict.kind}), {verdict.finding.value}: {verdict.observed}")
        sys.stdout.flush()

    print(f"runs {len(arguments.scenarios)}, late {late_count}, aborted {aborted_count}, wrong verdicts {wrong_count}")
    if wrong_count:
        return 1
    return 3 if aborted_count or not late_count else 0


if __name__ == "__main__":
    sys.exit(main())
