"""The register as a whole: whose part is written, exactly-once execution, windows, renewals, division, licences."""

from datetime import date

import pytest

from ipchain.foundation.encoding import encode
from ipchain.ledger.block import Batch, Block
from ipchain.ledger.chain import Chain, StateMachine, replay
from ipchain.ledger.transaction import SignedTransaction
from ipchain.rights.actions import Decide, Extend, Freeze, Oppose, Renew, Surrender
from ipchain.rights.office_law.legal_profile import Effect, Kind, OppositionMode, Term
from ipchain.rights.records.receipt import Receipt
from ipchain.rights.register import Registers
from tests.support.rights.rights_harness import DAY, THREE, RightsHarness, filing, licence, profile, refusal, sale

PRE, POST, NONE = OppositionMode.PRE, OppositionMode.POST, OppositionMode.NONE


def extended(*profiles):
    harness = RightsHarness(*profiles)
    harness.file()
    harness.extend_to(*(item.office for item in (profiles or THREE)[1:]))
    return harness


class TestTheCableCutStory:
    """One sale stands, the second is refused, the licence stands, and all copies agree."""

    def test_the_mark_is_sold_once_and_licensed_by_its_new_owner(self):
        harness = extended()
        first = harness.do("EM", sale("aurora", "borealis"))
        second = harness.do("AU", sale("aurora", "carpathia"))
        third = harness.do("AU", licence("borealis", "daintree", ("AU",), exclusive=True, term=(5, 0, 0)))
        assert (first.outcome, first.owners) == ("committed", (("borealis", 1, 1),))
        assert (second.outcome, second.reason, second.owners) == ("refused", "not-owner", (("borealis", 1, 1),))
        assert (third.outcome, third.changed_registers) == ("committed", ("AU",))
        view = harness.view()
        assert view.owners == (("borealis", 1, 1),)
        assert view.licensees == ("daintree",)
        assert view.statuses == (("EM", "published"), ("RU", "registered"), ("AU", "registered"))

    def test_a_licence_without_effect_in_law_is_still_on_record(self):
        """Australian law knows no recording of licences; the entry is a note."""
        harness = extended()
        harness.must("AU", licence("aurora", "daintree", ("AU",)))
        harness.must("EM", licence("aurora", "daintree", ("EM",)))
        assert [(held.office, held.effect) for held in harness.view().licences] == [
            ("AU", Effect.NONE),
            ("EM", Effect.THIRD_PARTY),
        ]


class TestEachOfficeWritesOnlyItsOwnRegister:
    def test_an_extension_leaves_the_other_registers_alone_until_they_answer(self):
        harness = RightsHarness()
        harness.file()
        receipt = harness.must("EM", Extend("mark", ("RU", "AU")))
        assert receipt.changed_registers == ("EM",)
        assert harness.view().statuses == (("EM", "published"),)
        assert harness.view().awaiting == ("RU", "AU")
        assert (
            harness.registers.list_unanswered_designations("RU")
            == harness.registers.list_unanswered_designations("AU")
            == ("mark",)
        )
        answer = harness.must("RU", harness.registers.build_required_answer("RU", "mark"))
        assert (answer.changed_registers, answer.status_before, answer.status_after) == (("RU",), "", "registered")
        assert harness.registers.list_unanswered_designations("RU") == ()
        assert harness.registers.list_unanswered_designations("AU") == ("mark",)

    def test_an_office_that_keeps_no_such_right_refuses_it(self):
        harness = RightsHarness(profile("EM"), profile("RU", kinds=(Kind.PATENT,)), profile("AU", stated=()))
        harness.file()
        harness.must("EM", Extend("mark", ("RU", "AU")))
        russian, australian = (harness.registers.build_required_answer(office, "mark") for office in ("RU", "AU"))
        assert (russian.accept, russian.reason) == (False, "kind-not-kept")
        assert (australian.accept, australian.reason) == (False, "law-not-stated")
        harness.must("RU", russian)
        harness.must("AU", australian)
        assert harness.view().statuses == (("EM", "registered"), ("RU", "refused"), ("AU", "refused"))
        assert harness.view().awaiting == ()

    def test_nobody_else_has_anything_to_answer(self):
        harness = RightsHarness()
        harness.file()
        for right in ("mark", "nothing"):
            unasked = harness.registers.build_required_answer("RU", right)
            assert (unasked.accept, unasked.reason) == (False, "not-designated")
        assert harness.registers.list_unanswered_designations("ZZ") == ()

    @pytest.mark.parametrize(
        "act",
        [
            sale("aurora", "borealis"),
            licence("aurora", "daintree", ("EM", "RU", "AU")),
            Renew("mark"),
            Surrender("mark", "aurora"),
            Oppose("mark", "carpathia", ""),
            Freeze("mark", "a court", ""),
        ],
        ids=lambda act: type(act).__name__.lower(),
    )
    def test_an_act_at_one_office_changes_no_other_part(self, act):
        harness = RightsHarness()
        harness.file()
        harness.extend_to("RU", "AU", route="direct")
        before = {part.office: part for part in harness.registers.right("mark").parts}
        receipt = harness.must("AU", act)
        assert receipt.changed_registers == ("AU",)
        after = {part.office: part for part in harness.registers.right("mark").parts}
        assert {office for office in before if before[office] != after[office]} <= {"AU"}

    def test_a_surrender_ends_one_part_and_leaves_title_and_others(self):
        harness = extended()
        harness.must("RU", Surrender("mark", "aurora"))
        assert harness.view().statuses == (("EM", "published"), ("RU", "surrendered"), ("AU", "registered"))
        assert harness.do("RU", sale("aurora", "borealis")).reason == "life-cycle"
        assert harness.do("AU", sale("aurora", "borealis")).outcome == "committed"

    def test_all_owners_together_surrender_what_one_alone_cannot(self):
        harness = extended()
        harness.must("EM", sale("aurora", "borealis", (1, 2)))
        assert harness.refused("RU", Surrender("mark", "aurora")) == "not-owner"
        assert harness.must("RU", Surrender("mark", "")).status_after == "surrendered"


class TestExactlyOnce:
    def test_an_entry_that_comes_again_changes_nothing(self):
        harness = RightsHarness()
        entry = harness.entry("EM", filing())
        first = harness.submit(entry)[0]
        root = harness.registers.root
        again = harness.submit(entry)[0]
        assert (first.outcome, again.outcome, again.changed_registers) == ("committed", "repeated", ())
        assert again.status_after == "published"
        assert harness.registers.root == root
        assert len(harness.view().history) == 1

    def test_an_entry_twice_in_one_block_counts_once(self):
        harness = RightsHarness()
        entry = harness.entry("EM", filing())
        assert [receipt.outcome for receipt in harness.submit(entry, entry)] == ["committed", "repeated"]

    def test_a_refused_entry_stays_refused_when_it_comes_again(self):
        harness = RightsHarness()
        early = harness.entry("EM", Renew("mark"))
        assert harness.submit(early)[0].reason == "unknown-right"
        harness.file()
        assert harness.submit(early)[0].outcome == "repeated"

    def test_a_number_is_used_once_whatever_became_of_its_entry(self):
        harness = RightsHarness()
        harness.submit(harness.entry("EM", Renew("mark"), number=5))
        other = harness.entry("EM", filing(), number=5)
        assert harness.submit(other)[0].reason == "number-used"
        assert harness.submit(other)[0].outcome == "repeated"
        assert harness.submit(harness.entry("AU", filing(), number=5))[0].outcome == "committed"

    def test_bytes_that_are_nothing_never_raise(self):
        harness = RightsHarness()
        junk = SignedTransaction(encode(("not", "a", "transaction")), bytes(64))
        receipt = harness.submit(junk)[0]
        assert (receipt.outcome, receipt.reason, receipt.signer, receipt.verb) == ("refused", "unreadable", "", "")
        assert harness.submit(junk)[0].outcome == "repeated"
        assert harness.submit(harness.raw("EM", "jump", b""))[0].reason == "unreadable"


class TestTheRoot:
    def test_equal_histories_have_equal_roots(self):
        harness = extended()
        harness.must("EM", sale("aurora", "borealis", (1, 3)))
        harness.do("AU", sale("aurora", "carpathia"))
        harness.must("AU", licence("borealis", "daintree", ("AU",)))
        assert harness.replayed().root == harness.registers.root

    def test_an_empty_block_leaves_the_root_and_a_refusal_moves_it(self):
        harness = RightsHarness()
        harness.file()
        root = harness.registers.root
        harness.submit()
        assert harness.registers.root == root
        harness.do("EM", sale("carpathia", "borealis"))
        assert harness.registers.root != root

    def test_the_order_of_two_sales_shows_in_the_root(self):
        roots = []
        for turned in (False, True):
            harness = extended()
            sales = [
                harness.entry("EM", sale("aurora", "borealis")),
                harness.entry("AU", sale("aurora", "carpathia")),
            ]
            harness.submit(*(reversed(sales) if turned else sales))
            roots.append(harness.registers.root)
        assert roots[0] != roots[1]

    def test_a_state_that_differs_in_one_owner_has_another_root(self):
        one, other = RightsHarness(), RightsHarness()
        one.file(owner="aurora")
        other.file(owner="borealis")
        assert one.registers.root != other.registers.root

    def test_a_chain_replays_onto_fresh_registers(self):
        harness, chain = RightsHarness(), Chain()
        machine: StateMachine[Receipt] = harness.registers
        for entries in ((harness.entry("EM", filing()),), (), (harness.entry("EM", sale("aurora", "borealis")),)):
            batch = Batch("EM", 0, entries)
            machine.apply(chain.height + 1, batch)
            chain.append(Block(chain.next_header(batch, machine.root), batch))
        fresh = Registers(harness.profiles)
        replay(chain, fresh)
        assert fresh.build_view("mark", DAY) == harness.registers.build_view("mark", DAY)


class TestTheCalendar:
    def test_today_never_goes_back(self):
        harness = RightsHarness()
        assert harness.registers.today == date.min
        harness.submit(harness.entry("EM", filing("one"), on=date(2026, 5, 1)))
        harness.submit(harness.entry("RU", filing("two"), on=date(2026, 2, 1)))
        assert harness.registers.today == date(2026, 5, 1)

    def test_an_unopposed_mark_is_registered_when_its_window_is_over(self):
        harness = RightsHarness()
        harness.file()
        harness.today = date(2026, 4, 1)
        assert harness.status() == "published"
        harness.today = date(2026, 4, 2)
        assert harness.status() == "registered"
        assert harness.must("EM", sale("aurora", "borealis")).status_before == "registered"

    def test_a_view_of_an_earlier_day_shows_the_latest_state(self):
        harness = RightsHarness()
        harness.file()
        harness.today = date(2026, 6, 1)
        harness.file(right="other")
        assert harness.registers.build_view("mark", DAY) == harness.registers.build_view("mark", harness.today)

    def test_an_opposed_mark_waits_for_the_decision_and_no_longer_for_the_calendar(self):
        harness = RightsHarness()
        harness.file()
        receipt = harness.must("EM", Oppose("mark", "carpathia", "an older mark"))
        assert (receipt.outcome, receipt.status_after) == ("pending", "opposed")
        harness.today = date(2027, 1, 1)
        assert harness.status() == "opposed"
        assert harness.must("EM", Decide("mark", upheld=False, grounds="")).status_after == "registered"

    def test_after_registration_the_window_is_open_and_the_mark_registered(self):
        harness = RightsHarness(profile("EM", POST))
        assert harness.file().status_after == "registered"
        harness.today = date(2026, 3, 31)
        assert harness.must("EM", Oppose("mark", "carpathia", "")).status_after == "challenged"
        assert harness.must("EM", Decide("mark", upheld=True, grounds="")).status_after == "cancelled"

    def test_a_patent_granted_late_opens_its_window_at_the_grant(self):
        harness = RightsHarness(profile("EM", POST))
        assert harness.file(kind="patent").status_after == "examination"
        harness.today = date(2028, 1, 1)
        assert harness.must("EM", Decide("mark", upheld=False, grounds="")).status_after == "in-force"
        harness.today = date(2028, 3, 31)
        assert harness.must("EM", Oppose("mark", "carpathia", "")).status_after == "post-grant-challenge"

    def test_a_window_without_a_stated_end_is_closed_by_the_office(self):
        harness = RightsHarness(profile("EM", PRE, window=None))
        harness.file()
        harness.today = date(2030, 1, 1)
        assert harness.status() == "published"
        assert harness.must("EM", Decide("mark", upheld=False, grounds="")).status_after == "registered"

    def test_a_missed_renewal_has_its_grace_and_then_ends(self):
        harness = RightsHarness(profile("EM"))
        harness.file()
        for day, status in (
            (date(2036, 1, 1), "registered"),
            (date(2036, 1, 2), "in-grace"),
            (date(2036, 7, 1), "in-grace"),
            (date(2036, 7, 2), "expired"),
        ):
            harness.today = day
            assert harness.status() == status
        assert harness.refused("EM", Renew("mark")) == "life-cycle"

    def test_a_renewal_in_grace_counts_from_the_end_of_the_paid_term(self):
        harness = RightsHarness(profile("EM"))
        harness.file()
        harness.today = date(2036, 5, 1)
        receipt = harness.must("EM", Renew("mark"))
        assert (receipt.status_before, receipt.status_after) == ("in-grace", "registered")
        harness.today = date(2046, 1, 1)
        assert harness.status() == "registered"
        harness.today = date(2046, 1, 2)
        assert harness.status() == "in-grace"

    def test_a_design_of_five_terms_ends_without_grace(self):
        harness = RightsHarness(profile("EM", term=Term(years=5), most=Term(years=25)))
        harness.file(kind="design")
        for year in (2031, 2036, 2041, 2046):
            harness.today = date(year, 1, 2)
            assert harness.status() == "in-grace"
            harness.must("EM", Renew("mark"))
        harness.today = date(2051, 1, 2)
        assert harness.status() == "expired"

    def test_a_patent_that_cannot_be_renewed_ends_with_its_term(self):
        harness = RightsHarness(profile("EM", term=Term(years=20), renewable=False))
        harness.file(kind="patent")
        harness.must("EM", Decide("mark", upheld=False, grounds=""))
        harness.today = date(2046, 1, 1)
        assert harness.status() == "in-force"
        harness.today = date(2046, 1, 2)
        assert harness.status() == "ceased"

    def test_two_dates_pass_in_one_jump(self):
        harness = RightsHarness()
        harness.file()
        harness.today = date(2040, 1, 1)
        assert harness.status() == "expired"

    def test_a_challenge_keeps_a_mark_until_it_is_decided(self):
        harness = RightsHarness(profile("EM", POST))
        harness.file()
        harness.must("EM", Oppose("mark", "carpathia", ""))
        harness.today = date(2036, 2, 1)
        assert harness.status() == "challenged"
        assert harness.must("EM", Decide("mark", upheld=False, grounds="")).status_after == "in-grace"

    def test_an_extension_counts_its_term_from_the_day_it_was_asked_for(self):
        harness = RightsHarness()
        harness.file()
        harness.must("EM", Extend("mark", ("RU",)))
        harness.today = date(2026, 9, 1)
        harness.answer_all()
        harness.today = date(2036, 1, 1)
        assert harness.status("RU") == "registered"
        harness.today = date(2036, 1, 2)
        assert harness.status("RU") == "in-grace"

    def test_an_extension_that_is_accepted_after_its_term_is_expired_at_once(self):
        harness = RightsHarness(profile("EM"), profile("RU", term=Term(years=1)))
        harness.file()
        harness.must("EM", Extend("mark", ("RU",), "direct"))
        harness.today = date(2028, 1, 1)
        harness.answer_all()
        assert harness.status("RU") == "expired"


def test_a_view_of_a_right_that_nobody_filed_is_nothing():
    assert RightsHarness().registers.build_view("mark", DAY) is None


def test_rights_are_listed_in_order_of_entry():
    harness = RightsHarness()
    for name in ("zulu", "alpha", "mike"):
        harness.file(right=name)
    assert harness.registers.list_right_ids() == ("zulu", "alpha", "mike")


def test_use_case_7_one_mark_has_each_office_its_own_status():
    harness = RightsHarness(
        profile("EM", PRE),
        profile("US", PRE, window=Term(days=30)),
        profile("DE", POST),
        profile("JP", POST, window=Term(months=2)),
        profile("RU", NONE, window=None),
    )
    harness.file()
    harness.extend_to("US", "DE", "JP", "RU")
    assert dict(harness.view().statuses) == {
        "EM": "published", "US": "published", "DE": "registered", "JP": "registered", "RU": "registered"
    }  # fmt: skip
    assert harness.do("RU", Oppose("mark", "carpathia", "")).reason == "opposition-not-offered"
    assert harness.do("DE", Oppose("mark", "carpathia", "")).status_after == "challenged"
    assert harness.do("EM", Oppose("mark", "carpathia", "")).status_after == "opposed"
    harness.today = date(2026, 3, 2)
    assert harness.status("US") == "registered"
    assert harness.do("JP", Oppose("mark", "carpathia", "")).reason == "window-closed"


def test_use_case_1_every_office_files_and_reads_the_same():
    harness = RightsHarness(*(profile(office) for office in ("EM", "MT", "EE", "LT", "IT", "PL")))
    receipts = [harness.do(office, filing(f"mark-{office}")) for office in harness.profiles]
    assert [receipt.outcome for receipt in receipts] == ["committed"] * 6
    assert [receipt.changed_registers for receipt in receipts] == [(office,) for office in harness.profiles]


def test_a_refusal_of_an_extension_needs_no_law_for_the_kind():
    harness = RightsHarness(profile("EM"), profile("RU", kinds=()))
    harness.file(kind="patent")
    harness.must("EM", Extend("mark", ("RU",)))
    assert harness.must("RU", refusal()).status_after == "discontinued"


def test_a_filing_shares_its_part_only_with_those_of_the_same_office_kind_number_day_and_law():
    harness = RightsHarness(profile("EM"), profile("AU"))

    def parts(right, office="EM", **other):
        harness.file(office, right, **other)
        return harness.registers.right(right).parts

    first = parts("first")
    assert parts("second") is first
    assert parts("abroad", "AU")[0].office == "AU"
    assert parts("patent", kind="patent")[0].cycle is not first[0].cycle
    assert parts("numbered", number="7")[0].number == "7"
    assert parts("third") == first
    harness.registers.change_law({"EM": profile("EM", term=Term(years=1)), "AU": profile("AU")})
    assert parts("shorter")[0].expires_on == date(2027, 1, 2)
    harness.submit(harness.entry("EM", filing("later"), on=date(2026, 1, 2)))
    assert harness.registers.right("later").parts[0].filed_on == date(2026, 1, 2)
