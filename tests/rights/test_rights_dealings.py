"""Dealings through the register: division, licences that collide, corrections, orders, priorities, numbers."""

from datetime import date
from fractions import Fraction

import pytest

from ipchain.rights.actions import Correct, Extend, Freeze, Renew, Surrender, Unfreeze
from ipchain.rights.office_law.legal_profile import Kind, OppositionMode, Term
from tests.support.rights.rights_harness import THREE, RightsHarness, filing, licence, profile, sale

PRE, POST, NONE = OppositionMode.PRE, OppositionMode.POST, OppositionMode.NONE


def extended(*profiles):
    harness = RightsHarness(*profiles)
    harness.file()
    harness.extend_to(*(item.office for item in (profiles or THREE)[1:]))
    return harness


class TestDivision:
    """Partial assignment (use case 9): a right of its own for the goods that change hands."""

    def test_goods_are_split_without_overlap_or_loss(self):
        harness = extended()
        receipt = harness.must("EM", sale("aurora", "borealis", goods=(30,)))
        rest, divided = harness.view("mark"), harness.view(receipt.divided_right)
        assert receipt.divided_right == "mark/2"
        assert (rest.nice_classes, divided.nice_classes) == ((29,), (30,))
        assert (rest.owners, divided.owners) == ((("aurora", 1, 1),), (("borealis", 1, 1),))
        assert (rest.kind, rest.words) == (divided.kind, divided.words)

    def test_the_other_registers_divide_their_own_parts(self):
        harness = extended()
        harness.must("EM", sale("aurora", "borealis", goods=(30,)))
        assert harness.view("mark/2").statuses == (("EM", "published"),)
        assert harness.view("mark/2").awaiting == ("RU", "AU")
        harness.answer_all()
        assert harness.view("mark/2").statuses == harness.view("mark").statuses
        assert harness.view("mark/2").awaiting == ()

    def test_a_divided_part_keeps_the_dates_of_its_parent(self):
        harness = RightsHarness(profile("EM"), profile("RU"))
        harness.file()
        harness.extend_to("RU")
        harness.today = date(2030, 1, 1)
        harness.must("EM", sale("aurora", "borealis", goods=(30,)))
        harness.today = date(2031, 1, 1)
        harness.answer_all()
        harness.today = date(2036, 1, 2)
        assert harness.view("mark/2").statuses == (("EM", "in-grace"), ("RU", "in-grace"))

    def test_an_office_whose_law_divides_nothing_bars_a_sale_of_classes(self):
        harness = extended(profile("EM"), profile("RU", partial_goods=False))
        assert harness.refused("EM", sale("aurora", "borealis", goods=(30,))) == "partial-not-allowed"

    def test_an_extension_not_answered_yet_waits_for_both_rights(self):
        harness = RightsHarness()
        harness.file()
        harness.must("EM", Extend("mark", ("RU",)))
        harness.must("EM", sale("aurora", "borealis", goods=(30,)))
        assert harness.registers.list_unanswered_designations("RU") == ("mark", "mark/2")
        harness.answer_all()
        assert harness.status("RU", "mark") == harness.status("RU", "mark/2") == "registered"

    def test_a_part_that_ended_before_the_answer_is_inherited_as_it_is(self):
        harness = RightsHarness(profile("EM"), profile("RU"))
        harness.file()
        harness.extend_to("RU")
        harness.must("EM", sale("aurora", "borealis", goods=(30,)))
        harness.must("RU", Surrender("mark", "aurora"))
        harness.answer_all()
        assert harness.status("RU", "mark/2") == "surrendered"

    def test_co_owners_stay_co_owners_of_what_is_split_off(self):
        harness = extended()
        harness.must("EM", sale("aurora", "borealis", (1, 3)))
        harness.must("EM", sale("aurora", "carpathia", (1, 3), goods=(30,)))
        assert harness.view("mark").owners == (("aurora", 2, 3), ("borealis", 1, 3))
        assert harness.view("mark/2").owners == (("aurora", 1, 3), ("borealis", 1, 3), ("carpathia", 1, 3))

    def test_naming_all_goods_is_a_sale_of_the_whole(self):
        harness = extended()
        receipt = harness.must("EM", sale("aurora", "borealis", goods=(30, 29)))
        assert (receipt.divided_right, receipt.owners) == ("", (("borealis", 1, 1),))

    def test_a_divided_right_gets_a_name_that_is_free(self):
        harness = extended()
        harness.file(right="mark/2", owner="carpathia")
        assert harness.must("EM", sale("aurora", "borealis", goods=(30,))).divided_right == "mark/3"
        assert harness.view("mark/2").owners == (("carpathia", 1, 1),)

    def test_a_divided_right_keeps_the_record_and_the_licences_of_its_parent(self):
        harness = extended()
        harness.must("RU", licence("aurora", "daintree", ("RU",)))
        harness.must("EM", sale("aurora", "borealis", goods=(30,)))
        harness.answer_all()
        rest, divided = harness.view("mark"), harness.view("mark/2")
        assert divided.licensees == rest.licensees == ("daintree",)
        assert divided.history[: len(rest.history)] == rest.history

    def test_a_divided_right_can_be_divided_again(self):
        harness = RightsHarness(profile("EM"))
        harness.must("EM", filing(classes=(1, 2, 3)))
        harness.must("EM", sale("aurora", "borealis", goods=(2, 3)))
        assert harness.must("EM", sale("borealis", "carpathia", goods=(3,), right="mark/2")).divided_right == "mark/2/2"
        scopes = [harness.view(name).nice_classes for name in harness.registers.list_right_ids()]
        assert scopes == [(1,), (2,), (3,)]


class TestLicences:
    """Use case 12: exclusive licences that overlap, under a law that blocks and under one that records."""

    def two_offices(self, *, blocks):
        harness = RightsHarness(profile("EM"), profile("CH", blocks=blocks))
        harness.file()
        harness.extend_to("CH")
        return harness

    @pytest.mark.parametrize(("first", "second"), [(True, True), (True, False), (False, True)])
    def test_a_law_that_blocks_refuses_what_collides(self, first, second):
        harness = self.two_offices(blocks=True)
        harness.must("CH", licence("aurora", "borealis", ("CH",), exclusive=first, term=(2, 0, 0)))
        again = licence("aurora", "carpathia", ("CH",), exclusive=second, term=(1, 0, 0))
        assert harness.refused("CH", again) == "exclusive-conflict"

    def test_a_law_that_records_takes_it_and_flags_it(self):
        harness = self.two_offices(blocks=False)
        harness.must("CH", licence("aurora", "borealis", ("CH",), exclusive=True))
        harness.must("CH", licence("aurora", "carpathia", ("CH", "EM")))
        assert [held.conflicts for held in harness.view().licences] == [(), (1,)]
        assert harness.view().licensees == ("borealis", "carpathia")

    def test_what_shares_no_territory_no_time_or_no_exclusivity_does_not_collide(self):
        harness = self.two_offices(blocks=True)
        harness.must("CH", licence("aurora", "borealis", ("CH",), exclusive=True, term=(1, 0, 0)))
        harness.must("CH", licence("aurora", "carpathia", ("EM",), exclusive=True))
        harness.today = date(2027, 1, 1)
        harness.must("CH", licence("aurora", "daintree", ("CH",), term=(1, 0, 0)))
        harness.must("CH", licence("aurora", "borealis", ("CH",), term=(1, 0, 0)))
        assert all(held.conflicts == () for held in harness.view().licences)

    def test_what_shares_no_goods_does_not_collide(self):
        harness = self.two_offices(blocks=True)
        harness.must("EM", sale("aurora", "carpathia", goods=(30,)))
        harness.answer_all()
        harness.must("CH", licence("aurora", "borealis", ("CH",), exclusive=True))
        harness.must("CH", licence("carpathia", "daintree", ("CH",), exclusive=True, right="mark/2"))

    def test_exclusive_licences_for_other_classes_of_one_right_do_not_collide(self):
        """EUTMR Art. 25: a licence may be for some of the goods."""
        harness = self.two_offices(blocks=True)
        harness.must("CH", licence("aurora", "borealis", ("CH",), exclusive=True, goods=(29,)))
        harness.must("CH", licence("aurora", "carpathia", ("CH",), exclusive=True, goods=(30,)))
        assert [held.goods for held in harness.registers.right("mark").licences] == [(29,), (30,)]
        both = licence("aurora", "daintree", ("CH",), exclusive=True, goods=(30, 29))
        assert harness.refused("CH", both) == "exclusive-conflict"
        assert harness.refused("CH", licence("aurora", "daintree", ("CH",), exclusive=True)) == "exclusive-conflict"

    def test_the_same_parties_may_record_one_licence_in_several_registers(self):
        harness = self.two_offices(blocks=True)
        harness.must("EM", licence("aurora", "borealis", ("CH", "EM"), exclusive=True))
        harness.must("CH", licence("aurora", "borealis", ("CH",), exclusive=True))
        assert [held.conflicts for held in harness.view().licences] == [(), ()]
        assert harness.refused("CH", licence("aurora", "carpathia", ("CH",))) == "exclusive-conflict"

    def test_naming_all_goods_means_all_of_them(self):
        harness = self.two_offices(blocks=False)
        harness.must("CH", licence("aurora", "borealis", ("CH",), goods=(30, 29)))
        assert harness.registers.right("mark").licences[0].goods == ()

    @pytest.mark.parametrize("goods", [(30,), (29, 30), ()])
    def test_a_sub_licence_has_its_parents_goods_at_most(self, goods):
        harness = self.two_offices(blocks=False)
        harness.must("CH", licence("aurora", "borealis", ("CH",), power=True, goods=(29,)))
        below = licence("borealis", "carpathia", ("CH",), goods=goods)
        if goods:
            assert harness.refused("CH", below) == "beyond-parent-licence"
        else:
            harness.must("CH", below)
            assert harness.registers.right("mark").licences[1].goods == (29,)

    def test_the_goods_of_a_licence_are_part_of_the_state(self):
        roots = set()
        for goods in ((29,), (30,), ()):
            harness = self.two_offices(blocks=False)
            harness.must("CH", licence("aurora", "borealis", ("CH",), goods=goods))
            roots.add(harness.registers.root)
        assert len(roots) == 3

    def test_one_register_blocks_only_by_what_stands_in_it(self):
        harness = self.two_offices(blocks=True)
        harness.must("EM", licence("aurora", "borealis", ("CH",), exclusive=True))
        harness.must("CH", licence("aurora", "carpathia", ("CH",)))
        assert harness.view().licences[1].conflicts == (1,)

    def test_a_sub_licence_below_an_exclusive_one_does_not_collide_with_it(self):
        harness = self.two_offices(blocks=True)
        harness.must("CH", licence("aurora", "borealis", ("CH",), exclusive=True, term=(3, 0, 0), power=True))
        harness.must("CH", licence("borealis", "carpathia", ("CH",)))
        below = harness.view().licences[1]
        assert (below.conflicts, below.until) == ((), date(2028, 12, 31))

    @pytest.mark.parametrize(
        "wider",
        [
            licence("borealis", "carpathia", ("CH", "EM")),
            licence("borealis", "carpathia", ("CH",), term=(3, 0, 1)),
            licence("borealis", "carpathia", ("CH",), exclusive=True),
        ],
        ids=["territory", "term", "exclusivity"],
    )
    def test_a_sub_licence_never_reaches_beyond_its_parent(self, wider):
        harness = self.two_offices(blocks=False)
        harness.must("CH", licence("aurora", "borealis", ("CH",), term=(3, 0, 0), power=True))
        assert harness.refused("CH", wider) == "beyond-parent-licence"

    def test_power_to_sub_license_ends_with_the_licence(self):
        harness = self.two_offices(blocks=False)
        harness.must("CH", licence("aurora", "borealis", ("CH",), term=(1, 0, 0), power=True))
        harness.today = date(2027, 1, 1)
        assert harness.refused("CH", licence("borealis", "carpathia", ("CH",))) == "not-owner"

    def test_a_licence_runs_out_with_its_term_and_with_the_right(self):
        harness = self.two_offices(blocks=False)
        harness.must("CH", licence("aurora", "borealis", ("CH",), term=(1, 0, 0)))
        harness.must("CH", licence("aurora", "carpathia", ("CH",)))
        assert harness.view().licensees == ("borealis", "carpathia")
        harness.today = date(2027, 1, 1)
        assert harness.view().licensees == ("carpathia",)
        harness.must("CH", Surrender("mark", "aurora"))
        assert harness.view().licensees == ()

    def test_a_licence_follows_the_right_to_its_new_owner(self):
        harness = self.two_offices(blocks=False)
        harness.must("CH", licence("aurora", "daintree", ("CH",)))
        harness.must("EM", sale("aurora", "borealis"))
        assert harness.view().licensees == ("daintree",)

    def test_the_seller_cannot_license_any_more(self):
        """Use case 13."""
        harness = self.two_offices(blocks=False)
        harness.must("EM", sale("aurora", "borealis"))
        assert harness.refused("CH", licence("aurora", "daintree", ("CH",))) == "not-owner"

    def test_the_other_sort_of_licence_stays_recordable(self):
        harness = RightsHarness(profile("JP", unrecordable=((Kind.PATENT, False),)))
        harness.must("JP", filing(kind="patent"))
        harness.must("JP", licence("aurora", "borealis", ("JP",), exclusive=True))
        harness.must("JP", filing("brand"))
        harness.must("JP", licence("aurora", "borealis", ("JP",), right="brand"))


class TestCorrectionsAndOrders:
    def test_a_correction_changes_the_words_and_deletes_nothing(self):
        harness = RightsHarness()
        harness.file()
        filed = harness.view().newest_entry
        receipt = harness.must("EM", Correct("mark", filed.entry.hex(), "words", "AURORAE", "a slip of the pen"))
        view = harness.view()
        assert view.words == "AURORAE"
        assert (view.history[0], view.newest_entry.entry) == (filed, receipt.entry)
        noted = harness.registers.right("mark").corrections
        assert [(note.entry, note.field, note.value) for note in noted] == [(filed.entry, "words", "AURORAE")]

    def test_a_correction_that_names_no_entry_is_of_the_newest_by_the_office(self):
        harness = extended()
        harness.must("AU", sale("aurora", "borealis"))
        harness.must("EM", Correct("mark", "", "", "", "the seal was missing"))
        noted = harness.registers.right("mark").corrections[0]
        assert (noted.entry, noted.grounds) == (harness.view().history[1].entry, "the seal was missing")

    def test_an_order_without_a_name_is_the_offices_own(self):
        harness = RightsHarness()
        harness.file()
        harness.must("EM", Freeze("mark", "", ""))
        assert harness.view().frozen_at == ("EM",)
        assert harness.registers.right("mark").parts[0].frozen_by == "EM"

    def test_an_order_stops_dealings_until_it_is_lifted(self):
        harness = RightsHarness()
        harness.file()
        harness.extend_to("RU", route="direct")
        harness.must("RU", Freeze("mark", "a court", "interim order"))
        assert harness.view().frozen_at == ("RU",)
        assert harness.refused("EM", sale("aurora", "borealis")) == "frozen"
        assert harness.must("EM", licence("aurora", "daintree", ("EM",))).outcome == "committed"
        assert harness.must("RU", Renew("mark")).outcome == "committed"
        harness.must("RU", Unfreeze("mark", "a court", "order lifted"))
        assert harness.must("EM", sale("aurora", "borealis")).outcome == "committed"

    def test_an_order_at_a_register_where_the_right_has_ended_stops_nothing(self):
        harness = RightsHarness(profile("EM"), profile("RU", renewable=False, term=Term(years=1)))
        harness.file()
        harness.extend_to("RU", route="direct")
        harness.must("RU", Freeze("mark", "a court", ""))
        harness.today = date(2027, 1, 2)
        assert harness.status("RU") == "expired"
        assert harness.must("EM", sale("aurora", "borealis")).outcome == "committed"


class TestPriorityAndNumbers:
    def test_a_priority_claimed_on_the_last_day_stands(self):
        harness = RightsHarness()
        harness.file(right="first")
        harness.today = date(2026, 7, 1)
        assert harness.do("RU", filing(priority="first")).outcome == "committed"

    def test_a_patent_has_twelve_months(self):
        harness = RightsHarness()
        harness.file(right="first", kind="patent")
        harness.today = date(2027, 1, 1)
        assert harness.do("RU", filing(kind="patent", priority="first")).outcome == "committed"

    def test_the_successor_of_the_applicant_may_claim(self):
        harness = RightsHarness()
        harness.file(right="first")
        harness.must("EM", sale("aurora", "borealis", right="first"))
        assert harness.do("RU", filing(owner="borealis", priority="first")).outcome == "committed"

    def test_a_number_is_free_at_another_office_and_for_another_kind(self):
        harness = RightsHarness()
        harness.file(number="1")
        assert harness.do("EM", filing("other", number="1")).reason == "number-taken"
        assert harness.do("RU", filing("other", number="1")).outcome == "committed"
        assert harness.do("EM", filing("third", kind="design", number="1")).outcome == "committed"

    def test_a_refused_filing_does_not_take_the_number(self):
        harness = RightsHarness()
        harness.do("EM", filing(number="1", classes=(99,)))
        assert harness.do("EM", filing(number="1")).outcome == "committed"


def test_shares_stay_exact_through_many_sales():
    harness = extended()
    for _ in range(5):
        owned = Fraction(*next(owner[1:] for owner in harness.view().owners if owner[0] == "aurora"))
        third = owned / 3
        harness.must("EM", sale("aurora", "borealis", (third.numerator, third.denominator)))
    assert {o: Fraction(n, d) for o, n, d in harness.view().owners} == {
        "aurora": Fraction(32, 243), "borealis": Fraction(211, 243)
    }  # fmt: skip
