"""Plants mistakes in the built-in protocols, and checks that each failure gets a diagram of at most two screens.

    python tests/campaign/diagrams.py                        # every mistake that plain schedules show
    python tests/campaign/diagrams.py m11 --shrink --show    # these only; --page FOLDER also writes their pages

It exits with 1 if a broken guarantee of consensus has no rows, too many, or does not show its violation.
"""

import argparse
import sys
from pathlib import Path

import pytest

sys.path[:0] = [str(Path(__file__).parents[1] / folder) for folder in ("consensus", "mutants")]

from registry import ALL, BY_ID  # noqa: E402 - found by the line above

from ipchain.analysis.diagram.rows import MAX_LINES  # noqa: E402
from ipchain.cli.deadline import Deadline  # noqa: E402
from ipchain.consensus.catalogue import MODELS  # noqa: E402
from ipchain.errors import InvariantViolation  # noqa: E402
from ipchain.foundation.names import SECOND  # noqa: E402
from ipchain.report.data.run import collect_run_data  # noqa: E402
from ipchain.report.page.render import render_run_page  # noqa: E402
from ipchain.scenario.loader import parse  # noqa: E402
from ipchain.simulator.comparisons.workers import WorkerPool  # noqa: E402
from ipchain.simulator.explanation import explain_violation  # noqa: E402
from ipchain.simulator.runner import run, run_without_metrics  # noqa: E402
from ipchain.tools.search.fuzz.schedule import draw_schedule  # noqa: E402
from ipchain.tools.search.shrinking.shrink import shrink  # noqa: E402


def first_explained(mutant, schedules):
    """The first schedule with a diagram, and that diagram."""
    for seed in range(schedules):
        try:
            result = run_without_metrics(draw_schedule(mutant.models[0], seed), signatures="ideal")
        except InvariantViolation:
            continue
        if diagram := explain_violation(result):
            return result, diagram
    return None, None


def is_sound(name, asked):
    with pytest.MonkeyPatch.context() as patches:
        BY_ID[name].plant(patches)
        result, diagram = first_explained(BY_ID[name], asked.schedules)
        if diagram is None:
            print(f"{name}: no guarantee of consensus broke")
            return True
        if asked.shrink:
            scenario = parse(
                shrink(
                    result.scenario,
                    diagram.check,
                    left=Deadline.from_budget(20 * SECOND).compute_remaining_us,
                    where=WorkerPool(1),
                ).body,
                name,
            )[0]
            diagram = explain_violation(result := run(scenario), diagram.check)
        if asked.page:
            asked.page.mkdir(exist_ok=True)
            data = collect_run_data(run(result.scenario), diagram=diagram)
            (asked.page / f"{name}.html").write_bytes(render_run_page(data, "en"))
    print(f"{name}: {BY_ID[name].says}: {diagram.check}, {len(diagram.rows)} rows", flush=True)
    if asked.show or not diagram.rows:
        print(diagram, end="\n\n")
    has_events = any(verdict.evidence for verdict in result.verdicts if verdict.id == diagram.check)
    is_marked = any(row.tone == "violation" for row in diagram.rows) or "waited" in diagram.title.en or not has_events
    return 0 < len(diagram.rows) <= MAX_LINES and is_marked


def main():
    parser = argparse.ArgumentParser()
    parser.add_argument("mutants", nargs="*")
    parser.add_argument("--schedules", type=int, default=20)
    parser.add_argument("--shrink", action="store_true")
    parser.add_argument("--show", action="store_true")
    parser.add_argument("--page", type=Path)
    asked = parser.parse_args()
    names = asked.mutants or [one.id for one in ALL if one.judge == "schedules" and set(one.models[:1]) & set(MODELS)]
    missed = [name for name in names if not is_sound(name, asked)]
    print(f"{len(names) - len(missed)} of {len(names)} are sound", *missed)
    return bool(missed)


if __name__ == "__main__":
    sys.exit(main())
