"""Periods on their last day and the day after, the day of receipt, routes and certificates."""

from datetime import date, timedelta

import pytest
from msgspec.structs import replace

from ipchain.analysis.checkers.second_reading.due_dates import DueDatesGuarantee
from ipchain.analysis.checkers.second_reading.lifecycle import LifeCycleGuarantee
from ipchain.foundation.random_streams import RandomStream
from ipchain.office.trace_events import build_entry_event
from ipchain.rights.actions import Answer, Decide, Extend, HandOver, Surrender
from ipchain.rights.office_law import law
from ipchain.rights.office_law.calendar import add_term
from ipchain.rights.office_law.legal_profile import DatedBy, Term
from ipchain.rights.prosecution import routes
from ipchain.rights.records import right
from ipchain.rights.replica import packed_store
from ipchain.rights.replica.rule_queries import RuleQueries
from tests.support.rights.period_refusals import (
    OPPOSITION,
    REASONS,
    RENEWAL,
    fallen,
    filed,
    later,
    reason,
    silent,
    stated,
    with_goods,
)
from tests.support.rights.periods_harness import TUESDAY, consortium, drawn_entry, transformation
from tests.support.rights.rights_harness import filing, licence, refusal, sale


def status(harness, day, at):
    return dict(harness.registers.build_view("mark", date.fromisoformat(day)).statuses).get(at)


def rank(harness, name, at):
    return harness.registers.build_status_history(name, at, harness.today).priority_date


@pytest.mark.sampled(7)
@pytest.mark.parametrize(("code", "provoke"), REASONS)
def test_each_new_reason_has_its_case(code, provoke):
    assert provoke() == code


@pytest.mark.sampled(4)
@pytest.mark.parametrize(
    ("story", "at", "action", "last_day", "too_late"),
    [
        (lambda: filed("DE"), "DE", OPPOSITION, "2026-04-13", "window-closed"),
        (lambda: filed(on=date(2026, 1, 11)), "EM", OPPOSITION, "2026-04-13", "window-closed"),
        (lambda: filed(on=date(2026, 1, 12)), "DE", later(), "2026-07-13", "priority-too-late"),
        (lambda: filed(on=date(2026, 1, 12)), "CN", later(), "2026-07-14", "priority-too-late"),
        (lambda: filed(kind="patent"), "DE", later(kind="utility-model"), "2027-01-13", "priority-too-late"),
        (lambda: filed(kind="utility-model"), "DE", later(kind="design"), "2026-07-13", "priority-too-late"),
        (filed, "EM", RENEWAL, "2036-07-14", "life-cycle"),
        (lambda: filed("US", kind="patent"), "US", Extend("mark", ("DE",)), "2028-07-13", "route-closed"),
        (lambda: filed("US", kind="patent"), "US", Extend("mark", ("EM",)), "2028-08-14", "route-closed"),
        (fallen, "US", transformation(), "2027-04-13", "route-closed"),
        (silent, "US", refusal(), "2027-07-13", "refusal-too-late"),
        (lambda: filed(to=("DE",), wipo=True), "IB", RENEWAL, "2036-07-14", "life-cycle"),
    ],
)
def test_an_act_is_in_time_on_its_last_working_day_and_late_on_the_next(story, at, action, last_day, too_late):
    """Paris Convention Art. 4C(2), (3)."""
    assert reason(story(), last_day, at, action) == ""
    assert reason(story(), str(date.fromisoformat(last_day) + timedelta(1)), at, action) == too_late


@pytest.mark.parametrize(
    ("at", "filed_on", "last_days"),
    [
        ("EM", "2026-01-13", ("2036-01-13", "2046-01-13")),  # a Sunday and a Saturday
        ("CN", "2026-01-13", ("2036-01-12", "2046-01-12")),
        ("EM", "2028-02-29", ("2038-02-28", "2048-02-29")),
        ("CN", "2028-02-29", ("2038-02-28", "2048-02-28")),
        ("EM", "2026-02-28", ("2036-02-28", "2046-02-28")),
        ("CN", "2026-01-01", ("2035-12-31", "2045-12-31")),
    ],
)
def test_a_term_ends_on_its_day_whether_the_office_is_open_or_not(at, filed_on, last_days):
    harness = filed(at, on=date.fromisoformat(filed_on))
    for day in last_days:
        assert status(harness, day, at) == "registered"
        assert status(harness, str(date.fromisoformat(day) + timedelta(1)), at) == "in-grace"
        assert reason(harness, day, at, RENEWAL) == ""


def test_a_renewal_is_refused_before_its_window_opens():
    harness = filed()
    assert reason(harness, "2035-07-12", "EM", RENEWAL) == "too-early"
    assert reason(harness, "2035-07-13", "EM", RENEWAL) == ""


@pytest.mark.parametrize(
    ("dated_by", "late_days", "result"),
    [
        (DatedBy(), 14, ""),
        (DatedBy(), 15, "window-closed"),
        (DatedBy("receipt", Term(days=3)), 3, ""),
        (DatedBy("receipt", Term(days=3)), 4, "receipt-too-old"),
        (DatedBy("order"), 1, "window-closed"),
    ],
)
def test_a_delayed_opposition_counts_from_its_receipt_within_the_limit(dated_by, late_days, result):
    harness = filed(dated_by=dated_by)
    delayed = harness.entry("EM", OPPOSITION, on=date(2026, 4, 13))
    harness.today = date(2026, 4, 13) + timedelta(late_days)
    assert harness.must("EM", licence("aurora", "vesta", ("EM",))).status_after == "registered"
    assert harness.submit(delayed)[0].reason == result
    assert harness.status() == ("registered" if result else "opposed")


def test_a_stated_receipt_lies_neither_in_the_future_nor_counts_under_order():
    assert stated("2026-04-06") == ""
    assert stated("2026-04-21") == "date-impossible"
    assert stated("2026-04-13", dated_by=DatedBy("order")) == "window-closed"


def test_a_failed_claim_costs_only_the_priority():
    harness = filed()
    harness.must("DE", later())
    harness.today = date(2026, 9, 1)
    assert harness.must("CN", replace(later(), right="late")).reason == "priority-too-late"
    assert (rank(harness, "later", "DE"), rank(harness, "late", "CN")) == (TUESDAY, harness.today)


def test_a_priority_covers_only_the_classes_of_the_first_filing():
    harness = filed()
    harness.today = date(2026, 3, 2)
    harness.must("US", filing("rival", "umbra", classes=(1, 29), words="MARK"))
    harness.today = date(2026, 4, 1)
    new = harness.registers.right("mark")
    new = replace(
        new,
        id="new",
        origin="US",
        nice_classes=(1, 29),
        basis=right.EarlierRightClaim("priority", "mark", TUESDAY, (29,)),
    )
    queries = RuleQueries(harness.registers._store, harness.registers.today)
    new = replace(new, parts=queries.get_filed_parts("US", new.kind, ""))
    assert not queries.has_earlier_mark(replace(new, nice_classes=(29,)), "US")
    assert queries.has_earlier_mark(replace(new, parts=(replace(new.parts[0], filed_on=harness.today),)), "US")


@pytest.mark.parametrize(("day", "abroad"), [("2031-01-13", "cancelled"), ("2031-01-14", "registered")])
def test_designations_depend_on_the_basic_mark_for_five_years(day, abroad):
    """Madrid Protocol Art. 6(2), (3)."""
    harness = filed(to=("DE",))
    harness.must("EM", Extend("mark", ("CN",), "direct"))
    harness.answer_all()
    assert reason(harness, day, "EM", Surrender("mark", "")) == ""
    assert (harness.status("DE"), harness.status("CN")) == (abroad, "registered")


def test_proceedings_that_began_within_the_five_years_count_later():
    harness = fallen("2033-03-01")
    assert harness.status("DE") == "cancelled"
    harness.must("US", transformation())
    assert rank(harness, "national", "US") == TUESDAY


@pytest.mark.parametrize(("origin", "to"), [("IB", "US"), ("EM", "IB")])
def test_a_renounced_international_registration_ends_everywhere_and_cannot_be_transformed(origin, to):
    harness = filed(origin, to=(to,), wipo=True)
    harness.extend_to("DE", origin="IB")
    assert reason(harness, "2034-01-13", "IB", Surrender("mark", "")) == ""
    assert harness.status("DE") == "surrendered"
    assert harness.refused("DE", transformation()) == "nothing-to-transform"


@pytest.mark.parametrize(("origin", "wipo", "keeper"), [("EM", False, "EM"), ("EM", True, "IB"), ("IB", True, "IB")])
def test_one_renewal_keeps_every_designation(origin, wipo, keeper):
    """Madrid Protocol Art. 7(1), (4). A later designation shares the term."""
    harness = filed(origin, to=("DE",), wipo=wipo)
    harness.today = date(2030, 5, 6)
    harness.extend_to("US", origin=origin)
    assert {status(harness, "2036-01-14", at) for at in ("DE", "US")} == {"in-grace"}
    assert reason(harness, "2036-02-01", keeper, RENEWAL) == ""
    assert {status(harness, "2046-01-13", at) for at in ("DE", "US")} == {"registered"}
    assert {status(harness, "2047-01-13", at) for at in ("DE", "US")} == {"expired"}


def test_a_hague_design_ends_at_each_office_with_its_longest_term():
    harness = filed(kind="design", to=("DE", "US"))
    for year in (2031, 2036, 2041):
        assert reason(harness, f"{year}-01-13", "EM", RENEWAL) == ""
    assert (status(harness, "2041-01-14", "DE"), status(harness, "2041-01-14", "US")) == ("expired", "registered")


def test_a_silent_office_protects_the_mark_after_its_time_to_refuse():
    harness = silent()
    assert (status(harness, "2027-07-13", "US"), status(harness, "2027-07-14", "US")) == (None, "registered")
    assert reason(harness, "2027-07-14", "EM", licence("aurora", "vesta", ("US",))) == ""
    assert harness.must("US", Answer("mark", accept=True, reason="")).status_after == "registered"
    assert harness.refused("US", OPPOSITION) == "window-closed"


def test_a_national_phase_has_the_rank_and_the_term_of_the_first_filing():
    harness = filed("US", kind="patent")
    harness.today = date(2028, 8, 1)
    harness.extend_to("EM", "DE", origin="US")
    assert (harness.status("EM"), harness.status("DE")) == ("examination", "discontinued")
    harness.must("EM", Decide("mark", False, ""))
    assert rank(harness, "mark", "EM") == TUESDAY
    assert (status(harness, "2046-01-13", "EM"), status(harness, "2046-01-14", "EM")) == ("in-force", "ceased")


@pytest.mark.parametrize(
    ("act", "of_right", "of_goods"),
    [
        (licence("aurora", "vesta", ("EM",)), "", ""),
        (sale("aurora", "borealis"), "owner-changed", ""),
        (HandOver("mark", "batch", "shop", "carrier"), "", "goods-handed-on"),
        (Surrender("mark", ""), "right-ended", "right-ended"),
    ],
)
def test_a_certificate_is_outdated_when_what_it_says_has_changed(act, of_right, of_goods):
    harness = with_goods()
    harness.must("EM", act)
    found = [harness.registers.find_outdated_reason(batch.entries[0], "EM", harness.today) for batch in harness.batches]
    assert found == [of_right, of_goods, ""]


def violations(seed):
    """Play a drawn story, and let the checkers judge it."""
    draw = RandomStream(seed, "periods")
    dated_by = draw.choose((DatedBy(), DatedBy(), DatedBy("order"), DatedBy("receipt", Term(days=5))))
    harness = consortium(wipo=draw.happens(1, 2), dated_by=dated_by)
    checkers = DueDatesGuarantee(harness.profiles), LifeCycleGuarantee(harness.profiles)
    for height in range(1, 120):
        entry = drawn_entry(harness, draw)
        event = build_entry_event("EM", height, 0, entry, harness.submit(entry)[0])
        for checker in checkers:
            checker.observe(height, event)
    for held in map(harness.registers.right, harness.registers.list_right_ids()):
        assert packed_store.unpack_right(packed_store.pack_right(held)) == held
    return [checker.tally.first_violation for checker in checkers if checker.tally.first_violation]


@pytest.mark.slow
def test_the_checkers_agree_with_the_registers_on_drawn_stories():
    assert [(seed, found) for seed in range(6) if (found := violations(seed))] == []


def route_with(name, **changed):
    return lambda patch: patch.setitem(routes.ROUTES, name, replace(routes.ROUTES[name], **changed))


@pytest.mark.slow
@pytest.mark.parametrize(
    ("known_seed", "plant"),
    [
        (15, lambda patch: patch.setattr(law, "compute_last_day", lambda start, length, _: add_term(start, length))),
        (
            6,
            lambda patch: patch.setattr(
                law.KindLaw, "compute_day_after_term", lambda _, start, length: add_term(start, length)
            ),
        ),
        (14, lambda patch: patch.setattr(right.Right, "find_cessation", lambda *_: None)),
        (95, lambda patch: patch.setattr(right.Right, "before", lambda self, _: self)),
        (36, lambda patch: patch.setattr(right, "rewind_part", lambda part, _=None: part)),
        (2, lambda patch: patch.setattr(law.KindLaw, "to_stated_expiry", lambda _, day: day)),
        (14, route_with("madrid", dependency_period=Term(months=1))),
        (0, route_with("madrid", term=Term(years=9))),
        (138, lambda patch: patch.setattr(routes, "day_after", lambda day: day)),
    ],
)
def test_the_checkers_find_a_planted_mistake(known_seed, plant, monkeypatch):
    plant(monkeypatch)
    assert any(map(violations, range(known_seed, 400)))


def test_a_class_that_falls_with_the_basic_mark_can_be_transformed_alone():
    harness = filed(to=("DE",))
    harness.must("EM", replace(OPPOSITION, part_of=(29,)))
    assert reason(harness, "2027-01-13", "EM", Decide("mark", True, "")) == ""
    assert harness.refused("DE", transformation()) == "goods-outside-right"
    harness.must("DE", transformation("plain", words="", classes=()))
    assert (harness.view("plain").words, harness.view("plain").nice_classes) == ("MARK", (29,))
    assert reason(harness, "2027-04-13", "DE", transformation(classes=(29,))) == ""
    assert reason(harness, "2027-04-14", "DE", transformation("late", classes=(29,))) == "route-closed"


def test_a_designation_that_its_holder_gave_up_before_the_fall_cannot_be_transformed():
    harness = filed(to=("DE",))
    harness.must("DE", Surrender("mark", ""))
    assert reason(harness, "2026-02-02", "EM", Surrender("mark", "")) == ""
    assert harness.refused("DE", transformation()) == "nothing-to-transform"


@pytest.mark.parametrize(("day", "result"), [("2031-01-13", "life-cycle"), ("2031-01-14", "")])
def test_an_international_registration_that_outlives_its_basis_stays_open(day, result):
    harness = filed(to=("DE",))
    assert reason(harness, day, "EM", Surrender("mark", "")) == ""
    assert harness.do("EM", Extend("mark", ("US",))).reason == result
