"""One small run with every guarantee judged."""

from ipchain.analysis.checkers.judge import build_checkers, build_listeners
from ipchain.analysis.checkers.verdict import Finding
from ipchain.consensus.catalogue import MODELS
from ipchain.simulator.virtual.world import SimulatedWorld
from tests.support.simulator.worlds import world


def judged(model, *faults, seconds=150, seed=1):
    """The world that was played, and its verdicts by name."""
    made = world(settings=MODELS[model].settings(), faults=faults, seconds=seconds, seed=seed)
    checkers = []

    def watchers(verifier):
        checkers.extend(build_checkers(made.scenario, verifier))
        return (build_listeners(tuple(checkers)),)

    played = SimulatedWorld(made.scenario, watchers=watchers)
    played.run()
    verdicts = {one.id: one for checker in checkers for one in [checker.evaluate(made.scenario.duration_us)]}
    return played, verdicts


def broken(verdicts):
    return [name for name, one in verdicts.items() if one.finding is Finding.DOES_NOT_HOLD]
