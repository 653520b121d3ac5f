"""Decide whether a smaller scenario reproduces a failure.

The same check must fail with the same kind of sentence, and by the same rule. The scenario must also stay within the
protocol's fault bound ("fair"): with too many liars or too few healthy offices, checks fail without any bug.
"""

from dataclasses import replace
from pathlib import Path
from traceback import extract_tb
from typing import Final

from msgspec import Struct

from ipchain.checkers.verdict import Finding, Verdict
from ipchain.consensus.catalogue import MODELS
from ipchain.errors import ComputerError, UsageError
from ipchain.experiment.explanation import ON_MESSAGES
from ipchain.experiment.runner import Signatures, run_through
from ipchain.names import Micros
from ipchain.plugins.mistakes import PluginError
from ipchain.problems import ScenarioError
from ipchain.scenario.completing.guarantees import AUDITED, is_within_fault_bound, links_promise
from ipchain.scenario.files import ScenarioText
from ipchain.scenario.loader import load_text
from ipchain.scenario.model import Scenario
from ipchain.scenario.parts import ledgers_of
from ipchain.scenario.sections.expectations import Always, Eventually, Expectation, is_needed
from ipchain.sentences.sentence import Sentence

CRASH: Final = "fault-in-ipchain"
"""The check name of a run that ended with an exception."""

PLUGIN_CRASH: Final = "fault-in-plugin"
"""The same for a mistake in the user's code."""


class Goal(Struct, frozen=True):
    """The failure to reproduce. `text` supplies the name and neighbouring files of the original.

    `is_fair`: the original is within the fault bound, so candidates must be too. `is_timed`: the check has a deadline,
    so candidates may not get less time or slower links.
    """

    check: str
    kind: tuple[str, ...]
    text: ScenarioText
    signatures: Signatures
    is_fair: bool
    is_timed: bool


class Broken(Struct, frozen=True):
    """A failure: the check, its observation and kind of sentence, its first time, and the trace hash."""

    check: str
    observed: str
    kind: tuple[str, ...]
    at_us: Micros | None
    digest: str


def kind_of(observed: object) -> tuple[str, ...]:
    """The keys of a sentence and of its nested sentences, and the rule that it names; no times, offices and figures."""
    if not isinstance(observed, Sentence):
        return ()
    rule = [str(observed.facts["rule"])] if observed.key == "audit.broken" else []
    return (observed.key, *rule, *(key for fact in observed.facts.values() for key in kind_of(fact)))


def read(goal: Goal, text: str) -> Scenario | None:
    """Parse a candidate; None if it is invalid."""
    try:
        return load_text(replace(goal.text, source=text.encode()))
    except ScenarioError:
        return None


def breaks(goal: Goal, text: str, wall_time_us: Micros | None = None) -> Broken | None:
    """Run a candidate. None if it is invalid, unfair, or does not fail in the same way."""
    scenario = read(goal, text)
    if scenario is None or (goal.is_fair and not is_fair(scenario, goal.check)):
        return None
    found = failure(scenario, goal.check, goal.signatures, wall_time_us)
    return found if found is not None and (found.check, found.kind) == (goal.check, goal.kind) else None


def failure(
    scenario: Scenario, check: str, signatures: Signatures, wall_time_us: Micros | None = None
) -> Broken | None:
    """Run the scenario and return the failure of this check, or without a name of the earliest `must` that fails.

    An exception inside ipchain is a failure of `CRASH`; its kind is its type and the lines that raised it.
    """
    try:
        result = run_through(scenario, signatures=signatures, wall_time_us=wall_time_us)
    except PluginError as error:
        return Broken(PLUGIN_CRASH, str(error), (error.place,), None, "")
    except (MemoryError, ComputerError, UsageError, ScenarioError):
        raise
    except Exception as error:  # noqa: BLE001 - a crash can be shrunk like any other failure
        name = type(error).__name__
        lines = [f"{Path(frame.filename).name}:{frame.lineno}" for frame in extract_tb(error.__traceback__)[-2:]]
        return Broken(CRASH, f"{name} at {' > '.join(lines)}: {error}", (name, *lines), None, "")
    if wall_time_us is not None and result.ended == "budget":
        return None
    wanted = (one for one in result.verdicts if (one.id == check if check else is_needed(one.severity)))
    if not (broken := [one for one in wanted if one.finding is Finding.DOES_NOT_HOLD]):
        return None
    one = _earliest(scenario, broken)
    return Broken(one.id, str(one.observed), kind_of(one.observed), one.first_bad_at, result.digest)


def _earliest(scenario: Scenario, broken: list[Verdict]) -> Verdict:
    """Later failures may only follow from it. At one instant, those of registers and deadlines follow from a fork."""

    def guarantee(one: Verdict) -> str:
        asked = expectation(scenario, one.id)
        return asked.check.guarantee if asked and isinstance(asked.check, Always) else one.id

    def order(one: Verdict) -> tuple[bool, Micros, bool]:
        at_us = scenario.duration_us if one.first_bad_at is None else one.first_bad_at
        # An `eventually` with evidence missed no deadline: it repeats a fork or a refusal.
        return one.kind == "eventually" and bool(one.evidence), at_us, guarantee(one) not in ON_MESSAGES

    first, *later = sorted(broken, key=order)
    # The audit may object one message before the same office votes twice. The two votes show that mistake whole.
    is_double_vote = later and (guarantee(first), guarantee(later[0])) == (AUDITED, "votes-once")
    return later[0] if is_double_vote and later[0].offices == first.offices else first


def expectation(scenario: Scenario, check: str) -> Expectation | None:
    """The expectation of that name; None for a built-in guarantee."""
    return next((one for one in scenario.expect if one.id == check), None)


def is_timed(scenario: Scenario, check: str) -> bool:
    """True for a liveness check or a limit, False for a safety check."""
    asked = expectation(scenario, check)
    if asked is not None and asked.check == Always("steady-leader"):
        return True
    return asked is not None and (asked.within_us is not None or asked.kind in {"eventually", "limit", "settles"})


def is_fair(scenario: Scenario, check: str) -> bool:
    """True when the liars and the unavailable offices are within the bounds of each protocol and link."""
    if scenario.ledgers:
        return links_promise(scenario) and all(is_fair(part, check) for part in ledgers_of(scenario))
    asked = expectation(scenario, check)
    if asked is not None and isinstance(asked.check, Eventually) and asked.check.offices:
        members = scenario.consensus.members
        away = len(set(members) - set(asked.check.offices))
        if away > MODELS[scenario.consensus.model].tolerated(len(members)):
            return False
    return is_within_fault_bound(scenario)
