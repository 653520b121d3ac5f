"""Report a `duration` in months or years, and replace it with a last step that moves the legal calendar as far.

calendar: 2026-01-01          ->  steps:
duration: 12 years                  - ...
                                    - jump: 2038-01-01
"""

from ipchain.problems import InvalidValue
from ipchain.rights.office_law.calendar import add_term
from ipchain.scenario.model import DEFAULT_CALENDAR
from ipchain.scenario.reading.bare_dates import start_calendar_in_time
from ipchain.scenario.reading.edits import append_item, delete_entry
from ipchain.scenario.reading.parsed import ProblemReport
from ipchain.scenario.yaml import values
from ipchain.scenario.yaml.tree import ListNode, MapNode, ScalarNode, get_text


def report_duration_in_years(top: MapNode, report: ProblemReport) -> MapNode:
    """Report a `duration` that is a legal term, and return the tree without it."""
    duration = top.get_entry("duration")
    if duration is None or not isinstance(duration.value, ScalarNode):
        return top
    error = values.parse_duration(duration.value.text)
    term = values.parse_legal_term(duration.value.text)
    if not isinstance(error, InvalidValue) or isinstance(term, InvalidValue) or not (term.years or term.months):
        return top

    first_day = values.parse_date(get_text(start_calendar_in_time(top), "calendar") or str(DEFAULT_CALENDAR))
    if isinstance(first_day, InvalidValue):
        return top
    jump = f"jump: {add_term(first_day, term)}"

    steps = top.get("steps")
    is_in_same_file = steps is not None and steps.spot.source == duration.key.spot.source
    insertion = append_item(steps, jump) if isinstance(steps, ListNode) and is_in_same_file else ()
    deletion = delete_entry(duration)
    edits = (*deletion, *insertion) if deletion and insertion else ()

    advice = f"'duration' is how long the network runs. To let years pass, remove it, and end 'steps' with '{jump}'."
    report.add(error.code, duration.value.spot, error.message, error.note, advice, edits=edits)
    return MapNode(top.spot, tuple(entry for entry in top.entries if entry is not duration))
