from fractions import Fraction
from math import comb

import pytest
from hypothesis import given, settings
from hypothesis import strategies as st

from ipchain.foundation.names import OfficeId
from ipchain.governance import coalitions as packing
from ipchain.governance import power as swings_module
from ipchain.governance.coalitions import count_minimal_blocking, count_minimal_winning
from ipchain.governance.constitution import (
    Constitution,
    LeadOffice,
    OneOfficeOneVote,
    RotatingChair,
    TwoChamber,
    Weighted,
    build_electorate,
)
from ipchain.governance.electorate import Chamber, Rule, assign_one_vote_each, votes
from ipchain.governance.errors import GameTooLarge, GovernanceError
from ipchain.governance.game import Threshold, VotingGame, build_voting_game
from ipchain.governance.power import (
    compute_mean_shapley_shubik,
    compute_power,
    compute_power_over_turns,
    compute_vote_power_gap,
    count_coalitions,
)
from tests.support.governance.planting import planted
from tests.support.governance.small_games import (
    blocking_sets,
    by_size,
    games,
    meets,
    minimal,
    offices,
    shapley_shubik,
    swings,
    weighted,
    winning_sets,
)

F = Fraction


def banzhaf(power):
    return [member.banzhaf for member in power.members]


def shapley(power):
    return [member.shapley_shubik for member in power.members]


# ---- published and computed values --------------------------------------------------------------

VECTORS = [
    ((2, 1, 1), 3, [3, 1, 1], [F(3, 5), F(1, 5), F(1, 5)], [F(2, 3), F(1, 6), F(1, 6)]),
    ((3, 1, 1, 1, 1, 1), 5, [25, 5, 5, 5, 5, 5], [F(1, 2), *[F(1, 10)] * 5], [F(1, 2), *[F(1, 10)] * 5]),
    ((4, 2, 1, 1), 5, [7, 1, 1, 1], [F(7, 10), *[F(1, 10)] * 3], [F(3, 4), *[F(1, 12)] * 3]),
    (
        (3, 3, 1, 1, 1), 5, [8, 8, 4, 4, 4],
        [F(2, 7), F(2, 7), *[F(1, 7)] * 3], [F(3, 10), F(3, 10), *[F(2, 15)] * 3],
    ),
    ((1,) * 6, 4, [10] * 6, [F(1, 6)] * 6, [F(1, 6)] * 6),
]  # fmt: skip


@pytest.mark.parametrize(("weights", "needed", "swing", "bz", "ss"), VECTORS)
def test_the_five_games_worked_out_by_hand(weights, needed, swing, bz, ss):
    power = compute_power(weighted(*weights, needed=needed))

    assert [member.swing_count for member in power.members] == swing
    assert banzhaf(power) == bz
    assert shapley(power) == ss


def test_luxembourg_had_a_vote_and_no_power_in_the_council_of_1958():
    """Weights 4, 4, 4, 2, 2, 1 and 12 of 17 needed (EEC treaty of 1957, Article 148)."""
    power = compute_power(weighted(4, 4, 4, 2, 2, 1, needed=12))

    assert banzhaf(power) == [F(5, 21)] * 3 + [F(3, 21)] * 2 + [0]
    assert shapley(power) == [F(7, 30)] * 3 + [F(3, 20)] * 2 + [0]
    assert power.dummies == offices(6)[5:]
    assert power.veto_players == ()


def security_council():
    """Five permanent members with a veto, ten others; nine of fifteen needed (UN Charter, Article 27)."""
    members = offices(15)
    return Constitution(members, OneOfficeOneVote(), Rule(quota=F(9, 15), veto=members[:5]))


def test_the_security_council_has_the_published_indices():
    """Shapley-Shubik 0.1963 and 0.00186; Banzhaf 0.1669 and 0.0165."""
    power = compute_power(build_voting_game(build_electorate(security_council(), "upgrade")))
    permanent, elected = power.members[0], power.members[14]

    assert permanent.shapley_shubik == F(421, 2145)
    assert elected.shapley_shubik == F(4, 2145)
    assert [round(float(x), 4) for x in (permanent.banzhaf, elected.banzhaf)] == [0.1669, 0.0165]
    assert power.winning_count == sum(comb(10, others) for others in range(4, 11))
    assert permanent.power_to_prevent == 1
    assert power.veto_players == offices(15)[:5]
    assert (power.smallest_winning_size, power.smallest_blocking_size) == (9, 1)


def test_the_security_council_is_the_weighted_game_7_to_1_with_39():
    """A textbook equivalence: the veto written as weights gives the same power."""
    as_rule = compute_power(build_voting_game(build_electorate(security_council(), "upgrade")))
    as_weights = compute_power(weighted(*[7] * 5, *[1] * 10, needed=39))

    assert as_rule == as_weights


@pytest.mark.parametrize(
    ("players", "needed", "act"), [(6, 4, F(22, 64)), (6, 6, F(1, 64)), (6, 1, F(63, 64)), (7, 5, F(29, 128))]
)
def test_the_power_to_act_of_equal_members(players, needed, act):
    assert compute_power(weighted(*[1] * players, needed=needed)).power_to_act == act


# ---- seven offices, equal and weighted ----------------------------------------------------------

SEVEN = tuple(map(OfficeId, ("QM", "QN", "QP", "QR", "QS", "QT", "QX")))
WEIGHTS = votes(dict(zip(SEVEN, (30, 15, 15, 20, 5, 10, 5), strict=True)))


def test_among_seven_equal_offices_nobody_blocks_alone():
    power = compute_power(build_voting_game(build_electorate(Constitution(SEVEN), "suspend-office")))

    assert power.veto_players == ()
    assert (power.smallest_blocking_size, power.smallest_winning_size) == (3, 5)
    assert set(shapley(power)) == {F(1, 7)}


def test_an_office_with_30_percent_of_the_votes_can_block_alone_and_has_41_percent_of_the_power():
    constitution = Constitution(SEVEN, Weighted(WEIGHTS), Rule(quota=F(75, 100)))
    power = compute_power(build_voting_game(build_electorate(constitution, "suspend-office")))

    assert power.veto_players == ("QM",)
    assert (power.smallest_blocking_size, power.smallest_winning_size) == (1, 4)
    assert round(float(power.get_member(OfficeId("QM")).shapley_shubik), 2) == 0.41
    assert compute_vote_power_gap(power, WEIGHTS) == max(
        abs(member.banzhaf - F(dict(WEIGHTS)[member.office], 100)) for member in power.members
    )


# ---- against every coalition and every order ----------------------------------------------------


@pytest.mark.slow
@settings(max_examples=50, deadline=None)
@given(games())
def test_every_coalition_counted_by_hand_gives_the_same(game):
    power = compute_power(game)
    winning = winning_sets(game)
    counts = count_coalitions(game)
    n = len(game.players)

    assert counts.winning_by_size == by_size(winning, n)
    assert [member.swing_count for member in power.members] == swings(game)
    assert power.winning_count == len(winning)
    assert power.losing_count == 2**n - len(winning)
    assert power.veto_players == tuple(p for p in game.players if all(p in inside for inside in winning))
    assert power.smallest_winning_size == min(map(len, winning))
    assert power.smallest_blocking_size == min(map(len, blocking_sets(game)))
    for player, table in counts.swings_by_size.items():
        critical = {s - {player} for s in winning if player in s and s - {player} not in winning}
        assert table == by_size(critical, n - 1)


@pytest.mark.slow
@settings(max_examples=60, deadline=None)
@given(games(most_players=5))
def test_every_order_gone_through_gives_the_same_shapley_shubik_index(game):
    assert shapley(compute_power(game)) == shapley_shubik(game)


@pytest.mark.slow
@settings(max_examples=50, deadline=None)
@given(games())
def test_minimal_coalitions_are_those_that_can_spare_nobody(game):
    n = len(game.players)

    assert count_minimal_winning(game) == by_size(minimal(winning_sets(game)), n)
    assert count_minimal_blocking(game) == by_size(minimal(blocking_sets(game)), n)


@pytest.mark.slow
@settings(max_examples=80, deadline=None)
@given(games())
def test_counting_by_sums_and_coalition_by_coalition_agree(game):
    by_sums, minimals = count_coalitions(game), (count_minimal_winning(game), count_minimal_blocking(game))
    with pytest.MonkeyPatch.context() as patch:
        patch.setattr(packing, "MAX_STEPS", 0)
        assert count_coalitions(game) == by_sums
        assert (count_minimal_winning(game), count_minimal_blocking(game)) == minimals


@pytest.mark.slow
@settings(max_examples=50, deadline=None)
@given(games())
def test_shares_of_power_make_a_whole_and_absolutes_follow_from_swings(game):
    power = compute_power(game)

    assert sum(banzhaf(power)) == sum(shapley(power)) == 1
    for member in power.members:
        assert member.banzhaf_absolute == F(member.swing_count, 2 ** (len(game.players) - 1))
        assert member.power_to_prevent == F(member.swing_count, power.winning_count)
        assert member.power_to_initiate == F(member.swing_count, power.losing_count)
        assert (member.power_to_prevent == 1) == (member.office in power.veto_players)
        assert member.is_dummy == (member.office in power.dummies)
        # Dubey and Shapley 1979: the absolute index is the harmonic mean of Coleman's two.
        if member.swing_count:
            assert 2 / member.banzhaf_absolute == 1 / member.power_to_prevent + 1 / member.power_to_initiate


# ---- constitutions ------------------------------------------------------------------------------


def constitutions():
    members = offices(6)
    first = Chamber("offices", assign_one_vote_each(members))
    second = Chamber("people", votes(dict(zip(members, (9, 7, 4, 2, 1, 1), strict=True))), F(13, 20))
    north, south = (
        Chamber("north", assign_one_vote_each(members[:3])),
        Chamber("south", assign_one_vote_each(members[3:])),
    )
    half = Rule(quota=F(1, 2), more_than=True)
    veto = Rule(quota=F(1, 2), veto=members[4:5])
    return {
        "same members in both chambers": Constitution(members, TwoChamber(first, second), half),
        "other members in each chamber": Constitution(members, TwoChamber(north, south), half),
        "two chambers and a veto": Constitution(members, TwoChamber(first, second), veto),
        "lead alone": Constitution(members, LeadOffice(members[2])),
        "lead alone, and a veto": Constitution(members, LeadOffice(members[2]), veto),
        "lead among others": Constitution(members, LeadOffice(members[2], alone=False), half),
        "chair": Constitution(members, RotatingChair(members, 10)),
    }


@pytest.mark.parametrize("name", constitutions())
def test_each_model_gives_the_game_its_words_say(name):
    constitution = constitutions()[name]
    game = build_voting_game(build_electorate(constitution, "upgrade"))
    power = compute_power(game)

    assert [member.swing_count for member in power.members] == swings(game)
    assert shapley(power) == shapley_shubik(game)


def test_a_lead_that_decides_alone_has_all_the_power():
    power = compute_power(build_voting_game(build_electorate(constitutions()["lead alone"], "upgrade")))

    assert power.dictator == offices(6)[2]
    assert len(power.dummies) == 5


def test_a_veto_against_a_lead_leaves_no_dictator():
    power = compute_power(build_voting_game(build_electorate(constitutions()["lead alone, and a veto"], "upgrade")))

    assert power.dictator is None
    assert power.veto_players == (offices(6)[2], offices(6)[4])


def test_a_chair_has_all_the_power_at_its_turn_and_everybody_the_same_over_all_turns():
    powers = compute_power_over_turns(constitutions()["chair"], "upgrade")

    assert [power.dictator for power in powers] == list(offices(6))
    assert compute_mean_shapley_shubik(powers) == tuple((office, F(1, 6)) for office in offices(6))


def test_two_chambers_of_a_hundred_members_each_are_two_games_multiplied():
    """Derived independently: to swing in one's own chamber while the other wins; 51 of 100 are needed in each."""
    members = offices(200)
    north, south = (
        Chamber("north", assign_one_vote_each(members[:100])),
        Chamber("south", assign_one_vote_each(members[100:])),
    )
    rule = Rule(quota=F(1, 2), more_than=True)
    power = compute_power(
        build_voting_game(build_electorate(Constitution(members, TwoChamber(north, south), rule), "upgrade"))
    )
    wins = sum(comb(100, size) for size in range(51, 101))

    assert power.winning_count == wins**2
    assert power.members[0].swing_count == comb(99, 50) * wins
    assert set(shapley(power)) == {F(1, 200)}
    assert (power.smallest_winning_size, power.smallest_blocking_size) == (102, 50)


# ---- size ---------------------------------------------------------------------------------------


@pytest.mark.slow
def test_two_hundred_offices_under_a_double_majority_are_counted_exactly():
    """The chamber of offices needs no sums of its own: the size of a coalition tells its votes there."""
    members = offices(200)
    people = Chamber("people", votes({office: 1 + 7 * place % 30 for place, office in enumerate(members)}), F(13, 20))
    model = TwoChamber(Chamber("offices", assign_one_vote_each(members), F(11, 20)), people)
    power = compute_power(build_voting_game(build_electorate(Constitution(members, model), "upgrade")))

    assert sum(shapley(power)) == 1
    assert power.smallest_winning_size == 110


def test_weights_too_fine_for_sums_are_enumerated_up_to_thirty_members():
    fine = [10**9 + 7**place for place in range(12)]
    game = weighted(*fine, needed=sum(fine) // 2)

    assert [member.swing_count for member in compute_power(game).members] == swings(game)


def test_beyond_thirty_members_such_weights_are_refused_with_both_limits():
    fine = [10**9 + 7 * place**5 for place in range(31)]
    with pytest.raises(GameTooLarge, match=r"31 members .* ends at 161290 cells, .* at 30 members") as told:
        compute_power(weighted(*fine, needed=sum(fine) // 2 + 1))

    assert (told.value.member_count, told.value.max_members) == (31, 30)
    assert told.value.cell_count > told.value.max_cells


def test_members_everybody_needs_do_not_count_towards_that_limit():
    fine = [10**9 + 7**place for place in range(12)]
    members = offices(30)
    chamber = Threshold(tuple(zip(members[:12], fine, strict=True)), sum(fine) // 2)
    power = compute_power(VotingGame(members, (chamber, Threshold(assign_one_vote_each(members[12:24]), 12))))

    assert power.veto_players == members[12:24]
    assert power.dummies == members[24:]
    assert sum(shapley(power)) == 1


@pytest.mark.slow
def test_minimal_coalitions_of_two_hundred_equal_members_are_those_of_the_quota():
    game = weighted(*[1] * 200, needed=134)

    assert count_minimal_winning(game)[134] == sum(count_minimal_winning(game)) == comb(200, 134)
    assert count_minimal_blocking(game)[67] == sum(count_minimal_blocking(game)) == comb(200, 67)


def test_minimal_coalitions_over_two_chambers_of_many_members_are_refused():
    members = offices(21)
    people = Threshold(tuple((office, 1 + place) for place, office in enumerate(members)), 150)
    game = VotingGame(members, (Threshold(assign_one_vote_each(members), 11), people))

    assert compute_power(game).winning_count > 0
    with pytest.raises(GameTooLarge):
        count_minimal_winning(game)


@pytest.mark.slow
def test_many_members_with_light_votes_are_within_reach_and_heavy_ones_refused_at_once():
    """A table's numbers grow with the members: the limit is on bytes as well as on steps."""
    assert sum(shapley(compute_power(weighted(*[1, 2] * 200, needed=301)))) == 1
    with pytest.raises(GameTooLarge):
        compute_power(weighted(*range(1, 1001), needed=250_000))


def test_a_common_divisor_of_the_weights_changes_nothing():
    assert compute_power(weighted(3, 2, 1, 1, needed=4)) == compute_power(weighted(3000, 2000, 1000, 1000, needed=3001))


# ---- games that cannot be -----------------------------------------------------------------------

A, B = offices(2)


@pytest.mark.parametrize(
    ("players", "thresholds"),
    [
        ((), (Threshold(((A, 1),), 1),)),
        ((A,), ()),
        ((A, A), (Threshold(((A, 1),), 1),)),
        ((A,), (Threshold(((B, 1),), 1),)),
        ((A,), (Threshold(((A, 1), (A, 1)), 1),)),
        ((A,), (Threshold(((A, 1),), 2),)),
        ((A,), (Threshold(((A, 1),), 0),)),
        ((A, B), (Threshold(((A, 2), (B, -1)), 1),)),
    ],
)
def test_a_game_that_cannot_be_is_refused(players, thresholds):
    with pytest.raises(GovernanceError):
        VotingGame(players, thresholds)


# ---- planted faults -----------------------------------------------------------------------------


def told_by_vectors():
    found = [compute_power(weighted(*weights, needed=needed)) for weights, needed, *_ in VECTORS]
    return [([member.swing_count for member in power.members], power.winning_count) for power in found]


def test_a_quota_one_vote_too_low_is_seen_by_every_vector():
    right = told_by_vectors()
    lower = [compute_power(weighted(*weights, needed=needed - 1)) for weights, needed, *_ in VECTORS]

    for (swing, winning), power in zip(right, lower, strict=True):
        assert (swing, winning) != ([member.swing_count for member in power.members], power.winning_count)


@pytest.mark.parametrize(
    ("right", "wrong"),
    [
        ("range(last_filled, -1, -1)", "range(last_filled + 1)"),  # a member joins twice
        ("min_sizes[target] > min_sizes[cell]", "min_sizes[target] >= min_sizes[cell]"),  # a member without a size
        ("return _convert_from_dual(wins, swings, packing)", "return wins, swings"),  # the dual taken for the game
        ("needed = (dual_quota,)", "needed = (dual_quota - 1,)"),  # the dual needs one vote more
        ("min_size - 1)", "min_size)"),  # who brings the last head needed is forgotten
        ("swings.update(dict.fromkeys", "dict(dict.fromkeys"),  # veto players have no swings
    ],
)
def test_a_planted_fault_in_counting_is_seen(monkeypatch, right, wrong):
    wrong_swings = planted(swings_module, right, wrong)

    def differs(game):
        try:
            counts = wrong_swings.count_coalitions(game)
        except OverflowError:  # more coalitions than there are
            return True
        n = len(game.players)
        return counts.winning_by_size != by_size(winning_sets(game), n) or [
            sum(t) for t in counts.swings_by_size.values()
        ] != swings(game)

    members = offices(6)
    both = TwoChamber(
        Chamber("offices", assign_one_vote_each(members)),
        Chamber("people", votes(dict(zip(members, range(6), strict=True)))),
    )
    constitution = Constitution(members, both, Rule(quota=F(1, 2), more_than=True))
    double = build_voting_game(build_electorate(constitution, "upgrade"))
    vectors = [weighted(*weights, needed=needed) for weights, needed, *_ in VECTORS]
    assert any(map(differs, [*vectors, weighted(4, 4, 4, 2, 2, 1, needed=12), double]))


@pytest.mark.slow
@settings(max_examples=50, deadline=None)
@given(st.data())
def test_a_game_says_itself_who_wins(data):
    game = data.draw(games(most_players=5))
    inside = data.draw(st.sets(st.sampled_from(game.players)))

    assert game.is_winning(inside) == meets(game, inside)
