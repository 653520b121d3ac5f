"""Draw the setting of a legal story, and add its parts in order."""

from collections.abc import Sequence
from dataclasses import replace
from datetime import date
from typing import Final

from msgspec.structs import replace as with_fields

from ipchain.foundation.names import OfficeId
from ipchain.foundation.random_streams import RandomStream
from ipchain.rights.office_law.calendar import add_term
from ipchain.rights.office_law.legal_profile import DatedBy, LegalProfile, RegisterMode, Term
from ipchain.scenario.data.law_editions import find_treaty_non_members
from ipchain.scenario.data.offices import Party
from ipchain.scenario.model import Scenario
from ipchain.tools.search.fuzz.stories.contracts import add_contracts
from ipchain.tools.search.fuzz.stories.dealings import add_dealings
from ipchain.tools.search.fuzz.stories.deposits import add_deposits
from ipchain.tools.search.fuzz.stories.divisions import add_dealings_across_divisions
from ipchain.tools.search.fuzz.stories.duties import add_duties
from ipchain.tools.search.fuzz.stories.holders import add_holder_acts
from ipchain.tools.search.fuzz.stories.main_part import add_main_part
from ipchain.tools.search.fuzz.stories.misplaced_acts import add_misplaced_acts
from ipchain.tools.search.fuzz.stories.separate_registers import add_separate_requests
from ipchain.tools.search.fuzz.stories.story import DAY, PARTIES, Story

_EDGE_CASE_STARTS: Final = (date(2026, 8, 31), date(2027, 11, 30), date(2028, 2, 29), date(2027, 12, 31))
"""Periods from these days end in shorter months, leap years or the next year."""
_DATED_BY: Final = (DatedBy(), DatedBy(), DatedBy(), DatedBy("order"))
"""No time limit is set, because the calendar may jump while the filings that test liveness are pending."""


def with_story(
    scenario: Scenario,
    rng: RandomStream,
    home: OfficeId,
    core: Sequence[OfficeId],
    *,
    registers: RegisterMode = "one-title",
) -> Scenario:
    """Add a story that begins at `home`.

    Only the offices of the `core`, which recover from the random faults, act in it.
    """
    start = rng.choose(_EDGE_CASE_STARTS) if rng.happens(1, 3) else date(2026, 1, 1) + rng.below(730) * DAY
    profiles = {office.code: office.legal for office in scenario.offices}
    dated_by = rng.choose(_DATED_BY)
    if rng.happens(1, 3):
        start = _draw_day_before_reform(profiles[home], start, rng)

    party_homes = dict.fromkeys(PARTIES, home)
    non_member_homes = sorted(find_treaty_non_members(profiles[home]))
    if non_member_homes and rng.happens(1, 2):
        party_homes |= {party: rng.choose(non_member_homes) for party in rng.sample(PARTIES, 2)}
    parties = (*scenario.parties, *(Party(party, party.capitalize(), party_homes[party]) for party in PARTIES))

    # Only a real office has a court. An invented office acts as that court.
    invented_codes = [office.code for office in scenario.offices if office.invented]
    court = None if home in invented_codes else next((code for code in invented_codes if code in core), None)
    offices = tuple(
        replace(
            office,
            legal=with_fields(
                profiles[office.code], closed=_draw_closing_days(start, rng), dated_by=dated_by, registers=registers
            ),
            court_of=home if office.code == court else None,
        )
        for office in scenario.offices
    )
    scenario = replace(scenario, calendar=start, offices=offices, parties=parties)

    story = Story(scenario, rng, home, core)
    add_main_part(story)
    has_royalty_abroad = RandomStream(scenario.seed, "fuzz:abroad").happens(1, 3)
    add_duties(story, RandomStream(scenario.seed, "fuzz:duties"), abroad=has_royalty_abroad)
    add_deposits(story, RandomStream(scenario.seed, "fuzz:deposits"))
    add_misplaced_acts(story, RandomStream(scenario.seed, "fuzz:misplaced"))
    add_holder_acts(story, RandomStream(scenario.seed, "fuzz:holders"))
    add_dealings(story, RandomStream(scenario.seed, "fuzz:dealings"))
    add_contracts(story, RandomStream(scenario.seed, "fuzz:contracts"))
    if registers != "one-title":
        add_separate_requests(story, RandomStream(scenario.seed, "fuzz:separate"))
    add_dealings_across_divisions(story, RandomStream(scenario.seed, "fuzz:divisions"))
    return replace(scenario, steps=(*scenario.steps, *story.finish()))


def _draw_day_before_reform(profile: LegalProfile, start: date, rng: RandomStream) -> date:
    """Draw a day on or before one on which this office's law changed. If it never did, draw one up to decades ago."""
    reform_days = [transition.before for transition in profile.transitions]
    if not reform_days:
        reform_days = [start - rng.below(15_000) * DAY]
    return rng.choose(reform_days) - rng.choose((0, 1, 1, 40, 100, 400, 2_000)) * DAY


def _draw_closing_days(start: date, rng: RandomStream) -> frozenset[date]:
    """Draw days on which an office is closed: some on which periods from `start` end, and some days after those."""
    period_ends = (add_term(start, Term(months=months)) for months in (2, 3, 6, 12, 18, 30, 31, 126))
    return frozenset(end + offset * DAY for end in period_ends for offset in range(rng.choose((0, 0, 1, 3))))
