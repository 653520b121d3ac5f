"""Linked ledgers that began under the law 2026-12 vote for 2027-01, one after the other."""

import pytest

from ipchain.foundation.trace import ItemsCopied, RegisterShown
from ipchain.simulator.facts.run_facts import RunFacts
from tests.support.interop.two_ledgers import EXTENDED, FILED, LICENSED, SHOWN, outcomes, played, seen, steps

pytestmark = pytest.mark.slow

OFFICES = {"west": ("EM", "MT", "EE"), "east": ("JP", "KR", "SG")}
SOLD = "{id: sale, assign: {right: mark, at_office: EM, from: ann, to: ben}}"
STALE = "{id: stale, at: 38 s, license: {right: mark, at_office: JP, from: ann, to: ben, territory: [JP]}}"
PATENT = "{id: patent, register: {right: drill, kind: patent, at_office: EE, owner: ann}}"


def voted(ledger, at):
    ballots = ", ".join(f"{office}: yes" for office in OFFICES[ledger])
    motion = f"at_office: {OFFICES[ledger][0]}, decision: upgrade, version: law 2027-01"
    return f"{{id: {ledger}-law, at: {at} s, propose: {{{motion}}}}}", (
        f"{{vote: {{proposal: {ledger}-law, ballots: {{{ballots}}}}}}}"
    )


def story(*entries):
    result = played("law: 2026-12", "duration: 55 s", steps(FILED, EXTENDED, *entries))
    assert result.ok, [one.observed for one in result.verdicts if one.first_bad_at is not None]
    return result


def registers(result):
    shown = (one for part in result.parts.values() for _, one in part.trace.only(RegisterShown))
    return {(one.office, one.right): one for one in shown}


@pytest.mark.parametrize("second_at", [20, 26])
def test_the_link_publishes_what_crossed_it_before_once_both_have_voted(second_at):
    result = story(LICENSED, SHOWN, SOLD, *voted("west", 20), *voted("east", second_at), STALE)

    assert outcomes(result)["stale"] == ("refused", "not-owner")
    copies = [part.law.ledger_state.rights["mark"] for part in RunFacts(result).ledgers.values()]
    assert copies[0].title.list_owners() == copies[1].title.list_owners()
    assert copies[0].licences == copies[1].licences
    assert {part.office for part in copies[1].parts} == {"EM", "JP"}
    assert next(one.checks for one in result.verdicts if one.id == "same-record")


def test_nothing_is_published_while_one_ledger_keeps_the_old_law():
    result = story(SOLD, *voted("west", 20), STALE)

    assert outcomes(result)["stale"][0] == "committed"
    assert not seen(result, ItemsCopied)


def test_existing_rights_keep_their_states_and_dates():
    later = ("{at: 40 s, jump: 6 years}", "{query: {right: mark, at_office: JP}}")
    before = registers(story(PATENT, LICENSED, SHOWN, *later))
    after = registers(story(PATENT, LICENSED, SHOWN, *voted("west", 20), *voted("east", 22), *later))

    assert len(before) == 9
    for key, one in before.items():
        assert set(one.statuses) <= set(after[key].statuses), key
        assert (one.owners, one.licensees[:1]) == (after[key].owners, after[key].licensees[:1])


def test_after_the_vote_an_earlier_licence_is_recognised_and_an_extension_takes_its_route():
    show = "{id: show, at: 32 s, recognise: {entry_of: licence, at_office: JP}}"
    further = "{id: further, extend: {right: mark, at_office: EM, to: [KR]}}"
    move = "{id: move, move: {right: mark, at_office: EM, to_office: JP}}"
    result = story(LICENSED, *voted("west", 20), *voted("east", 22), show, further, move)

    assert [outcomes(result)[step][0] for step in ("show", "further", "move")] == ["committed", "accepted", "committed"]
    mark = RunFacts(result).ledgers["east"].law.ledger_state.rights["mark"]
    assert {part.office: part.route for part in mark.parts} == {"EM": "", "JP": "", "KR": "madrid"}
    assert mark.title_place == "here"
