"""A story's part on dealings at several offices."""

from fractions import Fraction
from typing import Final

from msgspec.structs import replace as with_fields

from ipchain.foundation.names import OfficeId, PartyId, RightId
from ipchain.foundation.random_streams import RandomStream
from ipchain.rights.office_law.legal_profile import Kind, Term
from ipchain.scenario.sections import steps
from ipchain.scenario.sections.steps.duties import Royalty
from ipchain.scenario.yaml.money import Money
from ipchain.tools.search.fuzz.stories.acts import decide, maintain, oppose, pledge, sell
from ipchain.tools.search.fuzz.stories.deadlines import act_around, file_again
from ipchain.tools.search.fuzz.stories.story import DAY, GOODS, PARTIES, Story

_STEPS_ON_DEALINGS: Final = 26


def add_dealings(story: Story, rng: RandomStream) -> None:
    """In half of the stories, add a right at all offices that keep its kind, and dealings that depend on which.

    These concern the competent register, member states, rival licences, sub-licences, heirs and co-owners.
    """
    if rng.happens(1, 2):
        return
    story.rng = rng
    story.right_id = RightId("dealt")
    story.has_stated_days = False
    story.non_owners = []
    max_steps = len(story.steps) + _STEPS_ON_DEALINGS

    kind = rng.choose((Kind.TRADE_MARK, Kind.TRADE_MARK, Kind.DESIGN, Kind.PATENT))
    if any(story.laws[office].value("registers.patent.records_until.assign") for office in story.core_offices):
        kind = rng.choose((kind, Kind.PATENT))
    offices = [office for office in story.core_offices if kind in story.laws[office].kinds]
    if not offices:
        return
    origin, *other_offices = rng.sample(offices, len(offices))
    goods = GOODS if kind is Kind.TRADE_MARK else ()
    story.office = origin
    story.add_step("register", steps.Register(story.right_id, kind, origin, PARTIES[0], "DEALT", goods))
    if story.registers.right(story.right_id) is None:
        return
    if other_offices:
        designated = other_offices[: rng.choose((2, 6, 6))]
        story.add_step("extend", steps.Extend(story.right_id, origin, tuple(sorted(designated))))

    acts = (
        _oppose_at_window_edge, _claim_joint_priority, _license_rivals, end_head_licence,
        _bequeath, assign_for_territory, assign_for_territory, maintain, pledge,
    )  # fmt: skip
    while len(story.steps) < max_steps:
        story.focus_on(RightId("dealt"), origin)
        story.office = rng.choose(story.list_live_core_offices(story.right) or offices)
        if story.is_under_examination and rng.happens(1, 2):
            story.add_step("grant", steps.Examine(story.right_id, story.office))
        rng.choose(acts)(story)


def _draw_states(story: Story) -> tuple[OfficeId, ...]:
    """Draw a territory that mostly names member states, if the right is at a regional office."""
    rng = story.rng
    regions = story.registers.regions
    regional_offices = [part.office for part in story.right.parts if part.office in regions]
    if not regional_offices or rng.happens(1, 4):
        return story.draw_territory()
    office = rng.choose(regional_offices)
    states = sorted(regions[office])
    candidates = [office, *states[:2], *(state for state in states if state in story.laws)]
    return tuple(sorted(rng.sample(candidates, rng.between(1, 2))))


def _oppose_at_window_edge(story: Story) -> None:
    """Oppose or assign around the first or the last day of the opposition period."""
    part = story.part
    edges = [day for day in (part.opposable_from, part.opposable_until) if day] if part else []
    if future_edges := [day for day in edges if day >= story.today]:
        act_around(story, story.rng.choose(future_edges) - DAY, story.rng.choose((oppose, sell)))
    elif story.pending_challenges:
        decide(story)
    else:
        sell(story)


def _claim_joint_priority(story: Story) -> None:
    """Let a co-owner claim the right's priority, with or without the consent of the others."""
    if len(story.right.title.tokens) == 1:
        seller = story.draw_owner()
        sale = steps.Assign(story.right_id, story.office, seller, story.draw_counterparty(seller), Fraction(1, 3))
        story.add_step("assign", sale)
    office = story.rng.choose(story.core_offices)
    file_again(story, office, priority_of=story.right_id, consent=story.draw_consent())


def _grant_licence(story: Story, licensor: PartyId, territory: tuple[OfficeId, ...], **overrides: object) -> PartyId:
    """Add a licence at the current office, and return its licensee."""
    licensee = story.draw_counterparty(licensor)
    licence = steps.License(story.right_id, story.office, licensor, licensee, territory, story.rng.happens(2, 3))
    owners = tuple(dict.fromkeys(token.owner for token in story.right.title.tokens))
    story.add_step("license", with_fields(licence, consent=owners, **overrides))
    return licensee


def _license_rivals(story: Story) -> None:
    """Grant two licences that often collide. The older contract may come second, and may be known."""
    rng = story.rng
    licensor = story.draw_owner()
    territory = _draw_states(story)
    _grant_licence(story, licensor, territory, signed=story.draw_signing_date())
    notice_of = story.steps[-1].id if rng.happens(1, 2) else ""
    rival_territory = rng.choose((territory, _draw_states(story)))
    _grant_licence(story, licensor, rival_territory, signed=story.draw_signing_date(), notice_of=notice_of)


def end_head_licence(story: Story) -> None:
    """Grant a licence and a sub-licence under it. Then end the head licence early, or let its term run out."""
    rng = story.rng
    territory = _draw_states(story)
    term = rng.choose((None, Term(months=1)))
    licensee = _grant_licence(story, story.draw_owner(), territory, sublicence=True, term=term)
    royalty = rng.choose((None, Royalty(Money(1_000, "USD"), Term(days=10), None, None)))
    sublicensee = _grant_licence(story, licensee, rng.choose((territory, _draw_states(story))), royalty=royalty)

    story.jump_to(story.today + rng.choose((0, 15, 40)) * DAY)
    if term is None or rng.happens(1, 2):
        story.add_step("end-licence", steps.OfHolder(story.right_id, story.office, licensee))
    story.add_step("use", steps.Use(story.right_id, story.office, sublicensee))


def _bequeath(story: Story) -> None:
    """Pass an owner's share to an heir."""
    owner = story.draw_owner()
    share = story.right.title.share_of(owner) or Fraction(1)
    succession = steps.Assign(story.right_id, story.office, owner, story.draw_counterparty(owner), share)
    story.add_step("assign", with_fields(succession, signed=story.draw_signing_date(), inherited=True))


def assign_for_territory(story: Story) -> None:
    """Assign the right for some offices or states, or for all, and record that somewhere else."""
    seller = story.draw_owner()
    signer, is_ordered = story.draw_signer_and_order()
    territory = _draw_states(story) if story.rng.happens(1, 2) else ()
    sale = steps.Assign(story.right_id, signer, seller, story.draw_counterparty(seller), territory=territory)
    story.add_step("assign", with_fields(sale, ordered=is_ordered))
    story.add_step("record", steps.Simple(story.right_id, story.rng.choose(story.core_offices)))
