"""Draw the manual's message diagrams of Raft and PBFT from runs of `tour`. `make docs` runs this."""

from pathlib import Path
from typing import Final

from ipchain.report.data.run import collect_run_data
from ipchain.report.page.phases import export_phase_svg
from ipchain.report.page.writer import SectionLocalizer
from ipchain.scenario.loader import load
from ipchain.sentences.catalogue import ENGLISH
from ipchain.simulator.runner import run

IMAGES: Final = Path(__file__).resolve().parents[1] / "images"
PROTOCOLS: Final = ("raft", "pbft")


def draw_diagrams(protocol: str) -> dict[str, bytes]:
    """Return the SVG files by name: the step with the fewest phases, which is a plain round, and the last election."""
    scenario = load("tour", overrides=[f"consensus.protocol={protocol}"])
    data = collect_run_data(run(scenario))
    assert data.phases is not None
    diagrams = sorted(data.phases.diagrams, key=lambda diagram: diagram.at_us)
    steps = [diagram for diagram in diagrams if diagram.subject == "step" and diagram.phases]
    step = min(steps, key=lambda diagram: len(diagram.phases))
    step_number = 1 + [written.id for written in scenario.written_steps].index(step.step)
    elections = [diagram for diagram in diagrams if diagram.subject == "election"]

    words = SectionLocalizer(ENGLISH, "phases", data.head)
    return {
        f"{protocol}-round.svg": export_phase_svg(step, step_number, words),
        f"{protocol}-leader-change.svg": export_phase_svg(elections[-1], None, words),
    }


if __name__ == "__main__":
    for protocol_name in PROTOCOLS:
        for name, drawing in draw_diagrams(protocol_name).items():
            (IMAGES / name).write_bytes(drawing)
