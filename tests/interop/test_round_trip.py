"""What a record loses between offices: what a form can hold, the way there and back, and what is unsaid."""

from dataclasses import replace
from datetime import date
from fractions import Fraction

import pytest
from msgspec import structs

from ipchain.foundation.names import Digest
from ipchain.interop.office_pairs import build_partner, measure_all_pairs
from ipchain.interop.record import FieldKey, OfficeRecord, build_record, build_specimen
from ipchain.interop.record_form import RULES, FieldSupport, build_office_form
from ipchain.interop.round_trip import (
    UNKNOWN_VALUE,
    RoundTrip,
    from_common,
    measure_round_trip,
    restrict_to_form,
    sum_round_trips,
    to_common,
)
from ipchain.interop.status import CommonStatus
from ipchain.rights.life_cycles.lifecycle import State
from ipchain.rights.office_law.law import LIFE_CYCLE_TABLES, build_office_law
from ipchain.rights.office_law.legal_profile import Confidence, Fact, Kind, OppositionMode
from ipchain.rights.records.licences import Licence
from ipchain.rights.records.parts import open_part
from ipchain.rights.records.right import Right
from ipchain.rights.records.title import ShareToken, Title, build_sole_title
from ipchain.rights.view import EntryAt
from ipchain.scenario.data.offices import load_profile
from ipchain.scenario.data.standards import load_standards
from tests.support.interop.specimens import build_specimens

STANDARDS = load_standards()
MODEL, TABLE = STANDARDS.model, STANDARDS.table
COMPLETE = [load_profile(code).legal for code in TABLE.complete.value]
MARK, PATENT = Kind.TRADE_MARK, Kind.PATENT
DAY = date(2026, 3, 2)
STATUS = FieldKey("status")


def legal(office):
    return load_profile(office).legal


def side(office, kind=MARK, profile=None, model=MODEL, table=TABLE):
    return build_partner(profile or legal(office), kind, model, table).side


def held(office, field, kind=MARK, profile=None):
    return build_office_form(profile or legal(office), kind, MODEL).fields[field].support


def fact(value):
    return Fact(value, "planted", DAY, Confidence.UNVERIFIED)


def mark(state, *fields, office="EM"):
    return OfficeRecord(office, MARK, {STATUS: state, **{FieldKey(field): f"a {field}" for field in fields}})


class TestForms:
    def test_every_field_that_a_right_has_is_in_the_common_model_and_the_reverse(self):
        assert set(RULES) == set(MODEL)

    @pytest.mark.parametrize(
        ("office", "field", "answer"),
        [
            ("EM", "opposition_until", FieldSupport.YES),
            ("RU", "opposition_until", FieldSupport.NO),
            ("IB", "opposition_until", FieldSupport.NO),
            ("EM", "divided_from", FieldSupport.YES),
            ("CN", "divided_from", FieldSupport.UNKNOWN),
            ("EM", "licence_territory", FieldSupport.YES),
            ("US", "licence_territory", FieldSupport.UNKNOWN),
            ("IB", "licence_sublicence", FieldSupport.NO),
            ("EM", "licence_exclusive", FieldSupport.YES),
            ("CH", "licence_exclusive", FieldSupport.YES),
            ("DE", "licence_exclusive", FieldSupport.UNKNOWN),
            ("EM", "owner_shares", FieldSupport.UNKNOWN),
            ("EM", "restriction", FieldSupport.UNKNOWN),
        ],
    )
    def test_what_the_profile_says(self, office, field, answer):
        assert held(office, field) is answer

    def test_every_answer_but_unknown_that_differs_by_office_names_its_fact(self):
        for profile in COMPLETE:
            for name, place in build_office_form(profile, MARK, MODEL).fields.items():
                assert place.fact is None or place.support is not FieldSupport.UNKNOWN, name
                assert place.fact is not None or place.support is not FieldSupport.NO, name

    def test_a_register_without_licences_has_no_place_for_anything_about_them(self):
        profile = legal("EM")
        profile = replace(profile, licence=replace(profile.licence, recordable=fact(False)))
        answers = {name: held("EM", name, profile=profile) for name in RULES if name.startswith("licence_")}
        assert set(answers.values()) == {FieldSupport.NO}
        assert len(answers) == 7

    def test_a_kind_that_is_not_kept_has_no_form(self):
        assert not build_office_form(legal("EM"), PATENT, MODEL).is_kind_registered

    def test_a_patent_has_ipc_symbols_and_no_nice_classes(self):
        places = build_office_form(legal("DE"), PATENT, MODEL).fields
        assert "ipc" in places
        assert "nice_classes" not in places

    def test_a_right_that_cannot_be_renewed_has_no_grace(self):
        assert held("DE", "grace_until", PATENT) is FieldSupport.NO

    def test_a_field_is_held_where_a_source_says_so_and_the_profile_does_not(self):
        assert held("EM", "licence_exclusive") is FieldSupport.YES
        without = {**MODEL, "licence_exclusive": replace(MODEL["licence_exclusive"], held_by={})}
        assert build_office_form(legal("EM"), MARK, without).fields["licence_exclusive"].support is FieldSupport.UNKNOWN


class TestRecords:
    def right(self, office="EM", owners=None, licences=()):
        law = build_office_law(legal(office)).kinds[MARK]
        part = open_part(office, law, "018000001", DAY, DAY)
        return Right(
            id="aurora", kind=MARK, origin=office, filed_on=DAY, words="AURORA", nice_classes=(9, 42), ipc=(),
            documents=(),
            priority_of="", title=owners or build_sole_title("north"), parts=(part,),
            history=(EntryAt(1, 0, Digest(b"0" * 32), office),), licences=licences,
        )  # fmt: skip

    def test_a_record_has_what_the_right_has_and_nothing_else(self):
        record = build_record(self.right(), "EM", DAY)
        assert {key.field: value for key, value in record.values.items()} == {
            "right": "aurora",
            "kind": "trade-mark",
            "origin": "EM",
            "number": "018000001",
            "filed_on": "2026-03-02",
            "words": "AURORA",
            "nice_classes": "9 42",
            "owner": "north",
            "status": "published",
            "opposition_until": "2026-06-02",
            "expires_on": "2036-03-02",
            "grace_until": "2036-09-02",
        }

    def test_an_office_without_an_entry_has_no_record(self):
        assert build_record(self.right(), "RU", DAY) is None

    def test_the_calendar_moves_the_status(self):
        assert build_record(self.right(), "EM", date(2026, 6, 3)).values[STATUS] == "registered"

    def test_shares_are_on_record_only_where_there_are_several_owners(self):
        owners = Title(
            (ShareToken(1, 1, "north", Fraction(1, 3)), ShareToken(2, 1, "south", Fraction(2, 3))), last_token_number=2
        )
        values = build_record(self.right(owners=owners), "EM", DAY).values
        assert values[FieldKey("owner")] == "north; south"
        assert values[FieldKey("owner_shares")] == "1/3; 2/3"

    def test_licences_stand_in_the_register_that_recorded_them(self):
        def licence(number, office):
            return Licence(number, office, "north", "west", ("EM",), number == 1, DAY, None, False, 0)

        record = build_record(self.right(licences=(licence(1, "EM"), licence(2, "RU"))), "EM", DAY)
        assert {key.licence_number for key in record.values} == {0, 1}
        assert record.values[FieldKey("licence_exclusive", 1)] == "yes"
        assert FieldKey("licence_until", 1) not in record.values


class TestTheWay:
    def test_what_both_hold_comes_back(self):
        trip = measure_round_trip(mark("registered", "words", "owner"), side("EM"), MODEL, side("JP"))
        assert trip == RoundTrip(equal_count=3, lost_count=0, unknown_count=0)
        assert trip.loss == trip.certain_loss == 0

    def test_a_field_the_other_cannot_hold_is_lost(self):
        trip = measure_round_trip(mark("registered", "words", "opposition_until"), side("EM"), MODEL, side("RU"))
        assert trip == RoundTrip(2, 1, 0, ("opposition_until",))
        assert trip.loss == trip.certain_loss == Fraction(1, 3)

    def test_a_field_of_which_nobody_says_whether_it_is_held_is_neither_equal_nor_lost(self):
        trip = measure_round_trip(mark("registered", "divided_from"), side("EM"), MODEL, side("CN"))
        assert trip == RoundTrip(1, 0, 1)
        assert (trip.certain_loss, trip.loss) == (0, Fraction(1, 2))

    def test_what_the_own_form_cannot_hold_never_left(self):
        trip = measure_round_trip(mark("registered", "opposition_until", office="RU"), side("RU"), MODEL, side("EM"))
        assert trip.field_count == 1

    def test_one_word_for_several_states_brings_back_the_first(self):
        home = side("EM")
        assert measure_round_trip(mark("published"), home, MODEL).equal_count == 1
        assert measure_round_trip(mark("opposed"), home, MODEL).lost_fields == ("status",)
        assert from_common(to_common(mark("opposed").values, home, MODEL), home)[STATUS] == "published"

    def test_a_surrendered_mark_goes_out_as_ended_and_comes_back_as_refused(self):
        home, away = side("EM"), side("GB")
        common = to_common(mark("surrendered").values, home, MODEL)
        assert common[STATUS] == "Ended"
        assert from_common(common, away)[STATUS] == "refused"

    def test_the_code_for_a_word_is_one_that_means_it(self):
        """UKIPO's table calls an opposed application Ended; nobody would say Ended by calling a mark opposed."""
        assert side("GB").code_by_status[CommonStatus.ENDED] == "refused"
        assert side("GB").code_by_status[CommonStatus.EXPIRED] == "expired"

    def test_a_word_that_the_other_has_no_code_for_is_lost(self):
        home = side("EM")
        only = structs.replace(side("JP"), code_by_status={})
        assert measure_round_trip(mark("registered"), home, MODEL, only) == RoundTrip(0, 1, 0, ("status",))

    def test_a_status_whose_word_nobody_knows_is_unsaid(self):
        record = OfficeRecord("DE", PATENT, {STATUS: "ceased"})
        assert measure_round_trip(record, side("DE", PATENT), MODEL, side("FR", PATENT)) == RoundTrip(0, 0, 1)

    def test_an_office_that_does_not_keep_the_kind_sends_nothing_back(self):
        record = OfficeRecord("DE", PATENT, {STATUS: "in-force", FieldKey("words"): "Engine"})
        trip = measure_round_trip(record, side("DE", PATENT), MODEL, side("EM", PATENT))
        assert trip == RoundTrip(0, 2, 0, ("status", "words"))

    def test_a_licence_of_a_sort_that_is_not_recorded_is_lost_and_the_other_sort_is_not(self):
        """JP takes no non-exclusive licences of patents since 2012."""

        def licence(exclusive):
            return OfficeRecord(
                "FR", PATENT, {FieldKey("licence_licensee", 1): "west", FieldKey("licence_exclusive", 1): exclusive}
            )

        home = structs.replace(
            side("FR", PATENT), form=structs.replace(side("FR", PATENT).form, fields={**side("JP", PATENT).form.fields})
        )
        assert measure_round_trip(licence("no"), home, MODEL, side("JP", PATENT)).lost_count == 2
        assert measure_round_trip(licence("yes"), home, MODEL, side("JP", PATENT)).equal_count == 2

    def test_trips_add_up(self):
        assert sum_round_trips([RoundTrip(2, 1, 0, ("a",)), RoundTrip(1, 1, 3, ("b", "a"))]) == RoundTrip(
            3, 2, 3, ("a", "b")
        )
        assert sum_round_trips([]).loss is None

    def test_unsaid_stays_unsaid_in_every_form(self):
        values = {FieldKey("words"): UNKNOWN_VALUE}
        assert restrict_to_form(values, side("EM"))[FieldKey("words")] is UNKNOWN_VALUE


class TestPlantedFaults:
    @pytest.mark.slow
    def test_a_field_dropped_from_the_common_model_is_lost_in_every_pair(self):
        without = {name: field for name, field in MODEL.items() if name != "words"}
        for before, after in zip(
            measure_all_pairs(COMPLETE, MODEL, TABLE), measure_all_pairs(COMPLETE, without, TABLE), strict=True
        ):
            states = len(build_specimens(build_partner(legal(before.sender), MARK, MODEL, TABLE)))
            assert "words" not in before.round_trip.lost_fields
            assert "words" in after.round_trip.lost_fields
            assert after.round_trip.lost_count == before.round_trip.lost_count + states
            assert after.round_trip.equal_count == before.round_trip.equal_count - states

    def test_a_changed_row_of_the_status_table_changes_what_comes_back(self):
        row = TABLE.offices["GB"]["registration-surrendered"]
        spoilt = replace(TABLE, offices={**TABLE.offices, "EM": {"registration-surrendered": row}})
        before = measure_round_trip(mark("expired"), side("EM"), MODEL, side("JP"))
        assert before.equal_count == 1
        assert measure_round_trip(mark("surrendered"), side("EM", table=spoilt), MODEL).lost_fields == ("status",)
        assert to_common(mark("surrendered").values, side("EM", table=spoilt), MODEL)[STATUS] == "Expired"

    def test_a_changed_profile_changes_the_loss(self):
        profile = legal("EM")
        none = replace(
            profile,
            opposition={**profile.opposition, MARK: replace(profile.opposition[MARK], mode=fact(OppositionMode.NONE))},
        )
        record = mark("registered", "opposition_until", office="GB")
        assert measure_round_trip(record, side("GB"), MODEL, side("EM")).lost_count == 0
        assert measure_round_trip(record, side("GB"), MODEL, side("EM", profile=none)).lost_count == 1


class TestAllPairs:
    PAIRS = measure_all_pairs(COMPLETE, MODEL, TABLE)

    def test_there_are_fourteen_times_thirteen(self):
        assert len({(pair.sender, pair.receiver) for pair in self.PAIRS}) == 182
        assert all(pair.sender != pair.receiver for pair in self.PAIRS)

    def test_every_loss_lies_between_what_is_certain_and_one(self):
        for pair in self.PAIRS:
            assert 0 <= pair.round_trip.certain_loss <= pair.round_trip.loss < 1
            assert (
                pair.round_trip.field_count
                == pair.round_trip.equal_count + pair.round_trip.lost_count + pair.round_trip.unknown_count
            )

    def test_another_office_in_between_never_brings_more_back(self):
        partners = [build_partner(profile, MARK, MODEL, TABLE) for profile in COMPLETE]
        alone = {
            one.office: sum_round_trips(measure_round_trip(record, one.side, MODEL) for record in build_specimens(one))
            for one in partners
        }
        for pair in self.PAIRS:
            assert pair.round_trip.field_count == alone[pair.sender].field_count
            assert pair.round_trip.equal_count <= alone[pair.sender].equal_count
            assert pair.round_trip.lost_count >= alone[pair.sender].lost_count

    def test_em_to_ru_by_hand(self):
        """Eight states with 23 fields each. Lost: the opposition period in all eight, and the status in five: one word
        stands for several states, and RU has none that is Pending. Unsaid: two fields at EM, and one more at RU."""
        (pair,) = [pair for pair in self.PAIRS if (pair.sender, pair.receiver) == ("EM", "RU")]
        assert pair.round_trip == RoundTrip(147, 13, 24, ("opposition_until", "status"))
        assert pair.round_trip.loss == Fraction(37, 184)
        assert pair.round_trip.certain_loss == Fraction(13, 184)

    def test_a_specimen_has_every_field_its_form_has_or_may_have(self):
        form = build_office_form(legal("EM"), MARK, MODEL)
        fields = {key.field for key in build_specimen(form, State.REGISTERED).values}
        assert fields == {name for name, place in form.fields.items() if place.support is not FieldSupport.NO}
        assert len(fields) == 23

    def test_specimens_cover_every_state_that_a_right_can_stand_in(self):
        one = build_partner(legal("DE"), MARK, MODEL, TABLE)
        states = {record.values[STATUS] for record in build_specimens(one)}
        assert states == {state.value for state in LIFE_CYCLE_TABLES[MARK][OppositionMode.POST].list_states()} - {
            "",
            "filed",
        }
