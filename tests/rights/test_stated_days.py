"""Periods run from the publication and the grant that a story states."""

from tests.support.rights.office_stories import at_end, holds
from tests.support.rights.rights_stories import act, filed, named


def test_the_window_of_a_mark_runs_from_its_stated_publication():
    steps = [
        filed("EM"),
        "jump: 2027-01-12",
        act("oppose", "by: b", "EM") + " => not-advertised",
        act("advertise", office="EM"),
        act("advertise", office="EM") + " => nothing-to-advertise",
    ]
    holds("EM", [*steps, "jump: 2027-04-12"], at_end("status: published"))
    holds("EM", [*steps, "jump: 2027-04-13"], at_end("status: registered"), at_end("last_day: 2036-01-13"))


def test_a_mark_waits_for_its_stated_grant_and_its_term_runs_from_it():
    steps = [
        filed("US"),
        act("grant", office="US") + " => window-open",
        named("opposed", act("oppose", "by: b", "US")),
        "jump: 2027-01-12",
        act("decide", "upheld: no", "US"),
        "jump: 2027-06-08",
        act("grant", office="US"),
    ]
    holds("US", steps, at_end("status: registered"), at_end("last_day: 2037-06-08"))


def test_a_window_after_registration_runs_from_the_publication_of_the_grant():
    steps = [filed(), "jump: 2026-06-02", act("grant"), "jump: 2026-07-03", act("advertise")]
    holds("DE", [*steps, "jump: 2026-10-05", act("oppose", "by: b")])
    holds("DE", [*steps, "jump: 2026-10-06", act("oppose", "by: b") + " => window-closed"])


def test_a_designation_waits_for_the_publication_of_its_office():
    steps = [filed(), act("extend", "to: [EM]"), "jump: 2026-08-04", act("advertise", office="EM"), "jump: 2026-11-03"]
    holds("DE, EM", [*steps, act("oppose", "by: b", "EM")], at_end("status: opposed, at_offices: [EM]"))


def test_a_stated_grant_gives_an_office_no_more_time_to_refuse_a_designation():
    steps = [
        filed(),
        act("extend", "to: [EM]"),
        "jump: 2029-01-16",
        act("refuse", office="EM") + " => refusal-too-late",
    ]
    holds("DE, EM", [*steps, act("grant", office="EM")], at_end("status: registered, at_offices: [EM]"))
