"""Bugs that make two outputs of one run contradict each other."""

from collections import Counter
from contextlib import contextmanager
from unittest.mock import patch

from msgspec.structs import replace

from ipchain.node import control_readings
from ipchain.register_files import st96
from ipchain.report.answers import division_labels
from ipchain.report.data import rights as report_rights
from ipchain.rights.legal_effects import recorded_dealings
from ipchain.rights.records.status import find_status
from ipchain.sentences.clauses import question_clause
from ipchain.simulator.facts import run_law
from tests.support.answers.dealing_stories import draw_dealing_story
from tests.support.answers.drawn_stories import played
from tests.support.answers.legal_statements import find_contradictions


@contextmanager
def keep_sold_designation_in_force():
    """Let answers read a right as its own last entry left it, so that it misses the fall of its basic mark."""
    replay = run_law.LegalState.__init__

    def replay_own_entries(state, *arguments):
        replay(state, *arguments)
        for right, changes in state.changes.items():
            history_length = len(state.rights[right].history)
            state.rights[right] = next(
                change.after for change in changes if len(change.after.history) == history_length
            )

    with patch.object(run_law.LegalState, "__init__", replay_own_entries):
        yield


def show_stored_expiry():
    return patch.object(
        control_readings,
        "find_status",
        lambda right, part: replace(find_status(right, part), last_day_of_term=part.expires_on),
    )


def export_stored_end_of_licence():
    return patch.object(st96, "to_last_day", lambda over_on: over_on)


def report_first_copy():
    """Let the report read the copy of the first office, although that may be behind."""

    def find_in_first_copy(run, right_id):
        for _, snapshot in run.events.select(report_rights.RegisterShown):
            if snapshot.right == right_id:
                statuses = dict(snapshot.statuses)
                return report_rights.FinalState(snapshot.kind, snapshot.owners, snapshot.licensees, statuses)
        return None

    return patch.object(report_rights, "find_final_state", find_in_first_copy)


def ignore_title_of_grantor():
    """Judge a licence or pledge without the limits that its grantor's title sets."""
    return patch.object(recorded_dealings, "find_legal_effect", _find_effect_without_limits)


def _find_effect_without_limits(dealing, *arguments, find_effect=recorded_dealings.find_legal_effect):
    return find_effect(replace(dealing, limits=()), *arguments)


def merge_classes_across_offices():
    """Let the owner answer give a division all its classes, although some were assigned at one office."""

    def label_with_all_classes(_run, right, _family, clause, _offices):
        return question_clause("for-classes", classes=right.nice_classes, count=len(right.nice_classes), what=clause)

    return patch.object(division_labels, "_label_division", label_with_all_classes)


def ignore_later_entries():
    """Answer about a past day from the ledger of that day alone, without the contracts that were signed by then."""
    return patch.object(run_law, "list_pending_dealings", lambda *_: ())


PLANTED_BUGS = {
    "sold-designation-in-force": (keep_sold_designation_in_force, "phase of nova/"),
    "gateway-a-day-late": (show_stored_expiry, "last day of term of "),
    "st96-licence-a-day-late": (export_stored_end_of_licence, "licence in register of "),
    "report-of-a-stale-copy": (report_first_copy, "state of "),
    "licensor-without-title": (ignore_title_of_grantor, "title of "),
    "class-with-two-owners": (merge_classes_across_offices, "classes of "),
    "contract-ignored-before-entry": (ignore_later_entries, "past title of seller of "),
}
"""Each bug with the beginning of the contradiction that must reveal it."""


def finds_planted_bug(name, seed):
    plant, beginning = PLANTED_BUGS[name]
    with plant():
        contradictions = find_contradictions(played(draw_dealing_story(seed)), Counter())
    return any(contradiction.startswith(beginning) for contradiction in contradictions)
