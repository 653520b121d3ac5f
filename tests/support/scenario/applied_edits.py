"""Apply the one correction of a scenario, as a user does who pastes the corrected lines."""

from ipchain.scenario.loader import parse


def correct(text):
    """Return the text after the edits of its only error that has any."""
    scenario, problems = parse(text, "story")
    assert scenario is None
    (problem,) = [problem for problem in problems if problem.severity == "error" and problem.edits]
    lines = text.splitlines(keepends=True)

    def find_offset(edit):
        return sum(map(len, lines[: edit.spot.line - 1])) + edit.spot.column - 1

    edits = sorted(problem.edits, key=lambda edit: (find_offset(edit), edit.spot.length))
    for edit in reversed(edits):
        text = text[: find_offset(edit)] + edit.text + text[find_offset(edit) + edit.spot.length :]
    return text


def load_valid(text):
    scenario, problems = parse(text, "story")
    assert scenario is not None, [problem.heading for problem in problems]
    return scenario
