"""Coverage and gap, deals, conflicts of licences, and claims of priority, from synthetic traces."""

from datetime import date
from fractions import Fraction

import pytest
from msgspec.structs import replace

from ipchain.analysis.metrics.deals import DealTracker
from ipchain.analysis.metrics.legal_effect import collect_legal_effects
from ipchain.analysis.metrics.licence_conflicts import find_licence_conflicts
from ipchain.analysis.metrics.priority import count_surviving_claims, list_priority_claims
from ipchain.foundation.encoding import encode
from ipchain.foundation.trace import DealAnnounced, EffectShown, EntryExecuted, Requested, StepDecided
from ipchain.ledger.transaction import Transaction
from ipchain.report.data.run import collect_run_data
from ipchain.rights.actions import License, Register, encode_action
from ipchain.rights.office_law.clauses import NEWEST_EDITION
from ipchain.rights.office_law.legal_profile import DatedBy
from ipchain.scenario.data.law_editions import load_profiles_under
from ipchain.scenario.loader import parse
from ipchain.simulator.runner import run


def effect(office, answer, contract="2026-01-10", since=""):
    return EffectShown(
        office, "mark", "act", "license", "IB", "international", "", answer, contract, "", since, "x", (), (), ()
    )  # fmt: skip


def entry(action, *, on, office="CH", signer="CH", height=1, reference="r", outcome="committed", reason=""):
    verb, payload = encode_action(action)
    body = encode(Transaction(signer, height, on.toordinal(), reference, verb, payload))
    return EntryExecuted(
        office, height, 0, f"{height}", body, bytes(64), signer, reference, verb, action.right, "trade-mark", outcome,
        reason, "", "", (), (),
    )  # fmt: skip


class TestCoverageAndGap:
    def test_unknown_is_addressed_and_no_effect(self):
        found = collect_legal_effects(
            [(9, effect("EM", "yes", since="2026-02-09")), (9, effect("MT", "unknown")), (9, effect("RU", "no"))]
        )
        coverage = found.compute_coverage("act")
        assert (coverage.effective_offices, coverage.ineffective_offices, coverage.unknown_offices) == (
            ("EM",),
            ("RU",),
            ("MT",),
        )
        assert coverage.share == Fraction(1, 3)
        assert found.compute_coverage("another") is None

    def test_the_gap_is_in_days_of_the_calendar_and_the_delay_in_time_of_the_run(self):
        executed = entry(
            License("mark", "a", "b", ("EM",), True, 0, 0, 0, False),
            on=date(2026, 2, 9),
            office="EM",
            signer="IB",
            reference="act",
        )
        records = [
            (5, Requested("act", True, "IB", "license", "mark", 3)),
            (8, executed),
            (9, effect("EM", "yes", since="2026-02-09")),
        ]
        (one,) = collect_legal_effects(records).list_reports("act")
        assert (one.gap_days, one.executed_after_us) == (30, 5)


class TestDeals:
    def seen(self, *outcomes):
        fold = DealTracker()
        steps = tuple(str(number) for number in range(len(outcomes)))
        fold.observe(0, DealAnnounced("sale", steps))
        for name, outcome in zip(steps, outcomes, strict=True):
            if outcome:
                fold.observe(7, StepDecided(name, outcome, ""))
        return fold.get_status("sale")

    @pytest.mark.parametrize(
        ("outcomes", "ending"),
        [
            (("committed", "committed"), "completed"),
            (("refused",), "failed"),
            (("committed", "refused"), "half-done"),
            (("committed", ""), "open"),
            (("refused", ""), "open"),
            (("committed", "refused", ""), "half-done"),
        ],
    )
    def test_how_deals_end(self, outcomes, ending):
        assert self.seen(*outcomes).ending == ending


def licence(licensee, territory=("CH",), exclusive=True, goods=(), years=0):
    return License("mark", "firn", licensee, territory, exclusive, years, 0, 0, False, goods)


def conflicts(*asked):
    """Each: (reference, licence, reason of a refusal); one day apart."""
    records = []
    for day, (name, made, why) in enumerate(asked, 1):
        outcome = "refused" if why else "committed"
        on = date(2026, 1, day)
        records.append((day, entry(made, on=on, height=day, reference=name, outcome=outcome, reason=why)))
    return find_licence_conflicts(records)


class TestLicenceConflicts:
    def test_one_that_was_refused_for_it_is_noticed(self):
        found = conflicts(("a", licence("x"), ""), ("b", licence("y"), "exclusive-conflict"))
        assert (found.true_conflicts, found.detected_conflicts, found.false_rejections) == (
            (("b", "a"),),
            (("b", "a"),),
            (),
        )

    def test_one_that_was_entered_without_a_word_is_not(self):
        found = conflicts(("a", licence("x"), ""), ("b", licence("y"), ""))
        assert (found.true_conflicts, found.detected_conflicts) == ((("b", "a"),), ())

    @pytest.mark.parametrize(
        "other",
        [
            licence("y", territory=("EM",)),
            licence("y", goods=(25,)),
            licence("x"),
        ],
    )
    def test_other_territory_other_goods_or_the_same_parties_are_no_conflict_and_a_refusal_is_wrong(self, other):
        found = conflicts(("a", licence("x", goods=(9,)), ""), ("b", other, "exclusive-conflict"))
        assert (found.true_conflicts, found.false_rejections) == ((), ("b",))

    def test_two_simple_licences_never_conflict_a_simple_and_an_exclusive_one_do(self):
        simple = licence("x", exclusive=False)
        assert conflicts(("a", simple, ""), ("b", licence("y", exclusive=False), "")).true_conflicts == ()
        assert conflicts(("a", simple, ""), ("b", licence("y"), "")).true_conflicts == (("b", "a"),)

    def test_a_request_refused_for_another_reason_is_left_out(self):
        found = conflicts(("a", licence("x"), "not-owner"), ("b", licence("y"), ""))
        assert (found.true_conflicts, found.refused_requests) == ((), ())


def filing(right, earlier="", kind="trade-mark"):
    return Register(right, kind, "wombat", "", (), (), "", (), earlier)


def list_claims(records):
    (profile,) = load_profiles_under(NEWEST_EDITION, ["CH"]).values()
    return list_priority_claims(records, None, {"CH": replace(profile, dated_by=DatedBy("order"))})


class TestPriority:
    def claims(self, asked, taken_on, *, outcome="committed", kind="trade-mark"):
        late = "" if outcome == "committed" else "priority-too-late"
        return list_claims(
            [
                (1, entry(filing("first", kind=kind), on=date(2026, 1, 12), height=1)),
                (2, entry(filing("other"), on=taken_on, height=2, reference="other")),
                (
                    3,
                    entry(
                        filing("second", "first", kind),
                        on=asked,
                        height=3,
                        reference="claim",
                        outcome=outcome,
                        reason=late,
                    ),
                ),
            ]
        )

    def test_six_months_for_marks_with_the_last_day(self):
        """Paris Convention Art. 4C(1), (3): 12 July 2026 is a Sunday."""
        (claim,) = self.claims(date(2026, 7, 13), date(2026, 2, 1))
        assert (claim.last_day, claim.margin_days, claim.is_accepted) == (date(2026, 7, 13), 0, True)

    def test_twelve_months_for_patents(self):
        (claim,) = self.claims(date(2026, 7, 12), date(2026, 2, 1), kind="patent")
        assert claim.last_day == date(2027, 1, 12)

    def test_one_handed_in_in_time_and_ordered_too_late_was_lost_to_the_order(self):
        (claim,) = self.claims(date(2026, 7, 10), date(2026, 7, 14), outcome="refused")
        assert (claim.was_in_time, claim.is_accepted, claim.margin_days) == (True, False, -1)
        assert count_surviving_claims([claim]) == (0, 1)

    def test_one_handed_in_too_late_is_none_that_could_survive(self):
        (claim,) = self.claims(date(2026, 7, 14), date(2026, 2, 1), outcome="refused")
        assert count_surviving_claims([claim]) == (0, 0)

    def test_a_filing_without_a_claim_is_none(self):
        assert list_claims([(1, entry(filing("first"), on=date(2026, 1, 12)))]) == ()


@pytest.mark.slow
def test_a_licence_counts_from_its_receipt_although_the_ledger_has_a_later_date():
    """The three last licences share a block, behind another office's entry of the last day."""
    licence = "license: {{right: r, at_office: CH, from: a, to: {}, exclusive: yes, term: 1 day, territory: [CH]}}"
    acts = [act for licensee in "bcbc" for act in (licence.format(licensee), "jump: 1 day")][:-1]
    steps = "".join(f"\n  - {{at: {8000 + 100 * number} ms, {act}}}" for number, act in enumerate(acts))
    text = f"""ipchain: 1
title: One licence a day
duration: 15 s
offices: [CH, JP, US]
parties: [a, b, c]
steps:
  - {{at: 3 s, register: {{right: r, kind: trade-mark, at_office: CH, owner: a}}}}
  - {{at: 6 s, jump: 3 years}}{steps}
"""
    legal = collect_run_data(run(parse(text, "daily")[0])).legal

    assert (legal.true_conflicts, legal.refused_for_conflict) == ((), ())
