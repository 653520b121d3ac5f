"""A story's part on dealings that span the divisions of a right."""

from collections.abc import Sequence
from fractions import Fraction
from functools import partial
from typing import Final

from msgspec.structs import replace as with_fields

from ipchain.foundation.names import OfficeId, RightId
from ipchain.foundation.random_streams import RandomStream
from ipchain.rights.legal_effects.legal_effect import INTERNATIONAL_BUREAU
from ipchain.rights.office_law.legal_profile import Kind, Term
from ipchain.rights.records.family import walk_family
from ipchain.scenario.sections import steps
from ipchain.scenario.sections.steps.duties import Royalty
from ipchain.scenario.yaml.money import Money
from ipchain.tools.search.fuzz.stories.acts import (
    discharge,
    freeze,
    seize,
    surrender,
)
from ipchain.tools.search.fuzz.stories.contracts import (
    draw_contract_name,
    follow_contract,
    repeat_contract,
)
from ipchain.tools.search.fuzz.stories.holders import correct_owner
from ipchain.tools.search.fuzz.stories.separate_registers import record_changes, win_title
from ipchain.tools.search.fuzz.stories.story import DAY, GOODS, PARTIES, AddAct, Story

_Contract = steps.Assign | steps.License | steps.Pledge
_STEPS_ON_DIVISIONS: Final = 28


def add_dealings_across_divisions(story: Story, rng: RandomStream) -> None:
    """In half of the stories, divide a mark by offices and classes, and deal in several divisions at once."""
    candidates = [office for office in story.core_offices if Kind.TRADE_MARK in story.laws[office].kinds]
    origins = [office for office in candidates if office != INTERNATIONAL_BUREAU]
    if len(origins) < 2 or rng.happens(1, 2):
        return
    story.rng = rng
    story.has_stated_days = False
    story.non_owners = []
    max_steps = len(story.steps) + _STEPS_ON_DIVISIONS

    right_id = RightId("split")
    origin, *other_offices = offices = rng.sample(origins, min(3, len(origins)))
    story.focus_on(right_id, origin)
    story.add_step("register", steps.Register(right_id, Kind.TRADE_MARK, origin, PARTIES[0], "SPLIT", GOODS))
    if story.registers.right(right_id) is None:
        return
    route = rng.choose(("", "direct", "direct"))
    story.add_step("extend", steps.Extend(right_id, origin, tuple(sorted(other_offices)), route))
    story.jump_to(story.today + 400 * DAY)

    registers = [*offices, INTERNATIONAL_BUREAU] if INTERNATIONAL_BUREAU in candidates else offices
    _divide_mark(story, offices)
    other_acts: Sequence[AddAct] = (
        record_changes, freeze, seize, discharge, surrender, correct_owner,
        follow_contract, follow_contract, win_title,
    )  # fmt: skip
    deals = [partial(_deal_across_divisions, offices=offices, verb=verb) for verb in ("assign", "license", "pledge")]
    acts: list[AddAct] = [*deals, *deals, deals[0], deals[0], *[repeat_contract] * 4]
    acts += rng.sample(other_acts, 4)
    while len(story.steps) < max_steps:
        story.focus_on(right_id, rng.choose(registers))
        story.jump_to(story.today + rng.choose((0, 0, 0, 0, 1, 45)) * DAY)
        rng.choose(acts)(story)


def _divide_mark(story: Story, offices: Sequence[OfficeId]) -> None:
    """Sell some classes or offices twice, so that one party often has several divisions."""
    rng = story.rng
    seller, buyer = PARTIES[:2]
    for _ in range(2):
        territory = tuple(sorted(rng.sample(offices, rng.below(len(offices)))))
        goods = tuple(sorted(rng.sample(GOODS, rng.between(0 if territory else 1, 2))))
        share = rng.choose((Fraction(1), Fraction(1), Fraction(1, 2)))
        office = rng.choose(territory or offices)
        sale = steps.Assign(story.right_id, office, seller, buyer, share, goods, territory=territory)
        story.add_step("assign", with_fields(sale, signed=story.today))
        if rng.happens(1, 2):
            story.jump_to(story.today + rng.below(2) * DAY)
            story.add_step("assign", with_fields(sale, assignor=buyer, assignee=seller, signed=story.today))


def _deal_across_divisions(story: Story, offices: Sequence[OfficeId], verb: str) -> None:
    """Let a party to some division deal in the mark, mostly under its first name and with every consent."""
    rng = story.rng
    family = list(walk_family(story.right_id, story.registers.right))
    owners = sorted({token.owner for right in family for token in right.get_title_at(story.office).tokens})
    licensees = sorted({licence.licensee for right in family for licence in right.licences})
    holders = {interest.holder for right in family for interest in right.items.interests if not interest.ended_on}

    grantor = story.draw_party(*(licensees if verb == "license" and licensees and rng.happens(1, 4) else owners))
    grantee = rng.choose([party for party in PARTIES[: rng.choose((2, 3, 5))] if party != grantor])
    signer, is_ordered = story.draw_signer_and_order()
    nameable_ids = [right.id for right in family if right.id.count("/") < 2]
    parties = (story.choose_mostly([story.right_id], nameable_ids), signer, grantor, grantee)
    territory = tuple(sorted(rng.sample(offices, rng.between(1, len(offices)))))

    contract: _Contract
    if verb == "assign":
        share = rng.choose((Fraction(1), Fraction(1), Fraction(1, 2), Fraction(1, 4)))
        contract = steps.Assign(*parties, share, territory=rng.choose((territory, ())))
    elif verb == "license":
        royalty = Royalty(Money(1_000, "USD"), Term(months=1), None, None)
        contract = steps.License(*parties, territory, sublicence=rng.happens(1, 2), royalty=royalty)
    else:
        contract = steps.Pledge(*parties)
    consent = tuple(sorted({*owners, *licensees, *holders})) if rng.happens(3, 4) else story.draw_consent()
    contract = with_fields(
        contract,
        part_of=story.draw_goods(),
        signed=rng.choose((story.today, story.draw_signing_date())),
        consent=consent,
        ordered=is_ordered,
        contract=draw_contract_name(story),
    )
    story.add_step(verb, contract)
