"""Cohen's kappa and mapping coverage, against values derived independently and against a second implementation."""

from fractions import Fraction
from itertools import permutations, product

import pytest
from hypothesis import given
from hypothesis import strategies as st

from ipchain.foundation.names import OfficeId
from ipchain.interop.office_pairs import measure_all_pairs
from ipchain.interop.status import (
    NO_COMMON_CODE,
    ONE_STATUS_ONLY,
    CommonStatus,
    MappingBasis,
    StatusCodes,
    build_status_codes,
    compute_cohens_kappa,
    compute_mapping_coverage,
    compute_status_kappa,
)
from ipchain.rights.office_law.law import LIFE_CYCLE_TABLES
from ipchain.rights.office_law.legal_profile import Kind
from ipchain.scenario.data.offices import load_profile
from ipchain.scenario.data.standards import load_standards

P, R, X, E = CommonStatus.PENDING, CommonStatus.REGISTERED, CommonStatus.EXPIRED, CommonStatus.ENDED
STANDARDS = load_standards()
COMPLETE = STANDARDS.table.complete.value
MARK = Kind.TRADE_MARK


def brute_kappa(ratings):
    """From the definition: walk over all n * n pairs of a rating of one and a rating of the other."""
    n = len(ratings)
    if n == 0:
        return None
    o = Fraction(len([1 for a, b in ratings if a == b]), n)
    e = Fraction(len([1 for (a, _), (_, b) in product(ratings, ratings) if a == b]), n * n)
    return None if e == 1 else 1 - (1 - o) / (1 - e)


def codes(office, basis):
    legal = load_profile(office).legal
    return build_status_codes(
        STANDARDS.table, office, MARK, LIFE_CYCLE_TABLES[MARK][legal.opposition[MARK].mode.value], basis
    )


class TestByHand:
    def test_full_agreement_on_two_words_is_one(self):
        assert compute_cohens_kappa([(P, P), (R, R)]).value == 1

    def test_the_textbook_table_of_fifty_items(self):
        """20 both yes, 5 and 10 mixed, 15 both no: o = 0.7, e = 0.5, kappa = 0.4."""
        found = compute_cohens_kappa([(P, P)] * 20 + [(P, R)] * 5 + [(R, P)] * 10 + [(R, R)] * 15)
        assert (found.observed_agreement, found.chance_agreement, found.value) == (
            Fraction(7, 10),
            Fraction(1, 2),
            Fraction(2, 5),
        )

    def test_total_disagreement_on_two_words_is_minus_one(self):
        assert compute_cohens_kappa([(P, R), (R, P)]).value == -1

    def test_no_item_gives_no_value_and_says_why(self):
        found = compute_cohens_kappa([])
        assert (found.value, found.undefined_reason, found.item_count, found.observed_agreement) == (
            None,
            NO_COMMON_CODE,
            0,
            None,
        )

    def test_one_word_for_everything_gives_no_value_although_all_agree(self):
        found = compute_cohens_kappa([(E, E), (E, E), (E, E)])
        assert (found.value, found.undefined_reason, found.item_count, found.observed_agreement) == (
            None,
            ONE_STATUS_ONLY,
            3,
            1,
        )

    @pytest.mark.parametrize(
        ("one", "other", "value", "items"),
        [
            ("EM", "GB", Fraction(-2, 7), 3),  # Ended Ended Pending by Expired Expired Ended: o 0, e 2/9
            ("EM", "IN", Fraction(0), 3),  # Ended Ended Pending by Ended three times: o 2/3, e 2/3
            ("EM", "CH", Fraction(1), 2),  # cancelled Ended, opposed Pending at both
            ("GB", "IN", Fraction(0), 3),  # Expired Expired Ended by Ended: o 1/3, e 1/3
            ("GB", "CH", Fraction(-1, 3), 2),  # Expired Ended by Ended Pending: o 0, e 1/4
            ("IN", "CH", Fraction(0), 2),  # Ended Ended by Ended Pending: o 1/2, e 1/2
        ],
    )
    def test_the_pairs_for_which_rows_were_read(self, one, other, value, items):
        for a, b in permutations((one, other)):
            found = compute_status_kappa(codes(a, MappingBasis.SOURCES), codes(b, MappingBasis.SOURCES))
            assert (found.value, found.item_count) == (value, items)

    def test_em_and_gb_in_the_model(self):
        """Nine states. Equal: published Pending, registered and in-grace Registered, refused and withdrawn Ended,
        expired Expired; apart on opposed, surrendered and cancelled: o = 6/9. EM has Pending 2, Registered 2, Ended 4,
        Expired 1; GB 1, 2, 3, 3: e = (2 + 4 + 12 + 3) / 81 = 7/27. kappa = (18 - 7) / (27 - 7)."""
        found = compute_status_kappa(codes("EM", MappingBasis.MODEL), codes("GB", MappingBasis.MODEL))
        assert (found.item_count, found.observed_agreement, found.chance_agreement) == (
            9,
            Fraction(2, 3),
            Fraction(7, 27),
        )
        assert found.value == Fraction(11, 20)


class TestAgainstTheSecondComputation:
    @pytest.mark.slow
    @given(st.lists(st.tuples(st.sampled_from(CommonStatus), st.sampled_from(CommonStatus)), max_size=12))
    def test_any_ratings(self, ratings):
        found = compute_cohens_kappa(ratings)
        assert found.value == brute_kappa(ratings)
        assert (found.value is None) == bool(found.undefined_reason)
        assert found.value is None or -1 <= found.value <= 1

    @pytest.mark.slow
    def test_every_pair_of_the_complete_offices_on_both_bases(self):
        pairs = measure_all_pairs([load_profile(code).legal for code in COMPLETE], STANDARDS.model, STANDARDS.table)
        assert len(pairs) == 14 * 13
        for pair in pairs:
            for basis, agreed in (
                (MappingBasis.SOURCES, pair.sourced_agreement),
                (MappingBasis.MODEL, pair.model_agreement),
            ):
                one, other = codes(pair.sender, basis), codes(pair.receiver, basis)
                shared = [code for code in one.codes if one.get_common_status(code) and other.get_common_status(code)]
                assert agreed.kappa.value == brute_kappa(
                    [(one.get_common_status(code), other.get_common_status(code)) for code in shared]
                )
                assert agreed.coverage.mapped_count == len(shared) == agreed.kappa.item_count


class TestCoverage:
    def test_it_counts_the_senders_codes_that_both_have_a_word_for(self):
        fact = STANDARDS.table.words[P]
        one = StatusCodes(OfficeId("AA"), ("a", "b", "c"), {"a": fact, "b": fact}, 3)
        other = StatusCodes(OfficeId("BB"), ("a", "c", "d", "e"), {"a": fact, "c": fact, "e": fact}, 4)
        assert compute_mapping_coverage(one, other).share == Fraction(1, 3)
        assert compute_mapping_coverage(other, one).share == Fraction(1, 4)

    def test_an_office_without_codes_has_none(self):
        assert (
            compute_mapping_coverage(StatusCodes(OfficeId("AA"), (), {}, 0), codes("EM", MappingBasis.MODEL)).share
            is None
        )

    def test_unknown_labels_lower_it(self):
        """The EUIPO's register knows nine codes; a row was read for three of them, and for the same three at UKIPO."""
        assert compute_mapping_coverage(
            codes("EM", MappingBasis.SOURCES), codes("GB", MappingBasis.SOURCES)
        ).share == Fraction(3, 9)
        assert compute_mapping_coverage(codes("CN", MappingBasis.SOURCES), codes("GB", MappingBasis.SOURCES)).share == 0

    def test_an_office_that_publishes_six_states_uses_six_codes(self):
        assert codes("JP", MappingBasis.SOURCES).used_count == 6

    def test_a_mark_opposed_after_registration_has_no_code_where_opposition_comes_before(self):
        to_em = compute_mapping_coverage(codes("DE", MappingBasis.MODEL), codes("EM", MappingBasis.MODEL))
        missing = [
            code
            for code in codes("DE", MappingBasis.MODEL).codes
            if code not in codes("EM", MappingBasis.MODEL).common_statuses
        ]
        assert missing == ["challenged"]
        assert to_em.share == Fraction(6, 7)
