"""Single acts on the current right of a story. Most fit its state, and the others are unlawful on purpose."""

from fractions import Fraction
from typing import Final

from msgspec.structs import replace as with_fields

from ipchain.foundation.names import RightId
from ipchain.rights.life_cycles.lifecycle import State
from ipchain.rights.office_law.legal_profile import Kind, Term
from ipchain.rights.records.parts import GRANT
from ipchain.scenario.sections import steps
from ipchain.tools.search.fuzz.stories.story import DAY, GOODS, KINDS, PARTIES, Story

_LICENCE_TERMS: Final = (None, None, Term(days=1), Term(months=1), Term(years=4), Term(years=30))


def choose_right_and_office(story: Story) -> None:
    """Choose where the next act happens: mostly on the same right, and at an office where it is live."""
    rng = story.rng
    rights = filter(None, map(story.registers.right, story.registers.list_right_ids()))
    nameable_rights = [right for right in rights if right.id.count("/") < 2]
    live_rights = [right for right in nameable_rights if story.list_live_core_offices(right)]
    if rng.happens(1, 8 if story.registers.right(story.right_id) in live_rights else 2):
        story.right_id = story.choose_mostly(live_rights, nameable_rights).id

    live_offices = story.list_live_core_offices(story.right)
    if story.office not in live_offices or rng.happens(1, 3):
        story.office = story.choose_mostly(live_offices, story.core_offices)
    if not live_rights and rng.happens(1, 2):
        file_right(story)


def file_right(story: Story, basis: str = "") -> None:
    """File a new right. `basis` is the field of the filing, if any, that refers to the current right."""
    rng = story.rng
    earlier_right = story.right
    office = rng.choose(story.core_offices) if basis else story.office
    basis = basis or rng.choose(("", "", "priority_of", "priority_of", "transforms"))
    kind = story.choose_mostly([earlier_right.kind], KINDS)
    goods = (story.draw_goods() or GOODS) if kind is Kind.TRADE_MARK else ()
    owner = story.draw_owner() if basis or rng.happens(1, 2) else story.draw_party()
    words = story.choose_mostly(["TOLD"], ["OTHER"])

    right_id = RightId(f"told-{len(story.steps)}")
    filing = steps.Register(right_id, kind, office, owner, words, goods)
    if basis:
        filing = with_fields(filing, **{basis: earlier_right.id})
    story.add_step("register", filing)
    if story.registers.right(right_id) is not None and rng.happens(1, 2):
        story.focus_on(right_id, office)


def claim_priority(story: Story) -> None:
    """File a new right that claims the priority of the current one."""
    file_right(story, "priority_of")


def transform(story: Story) -> None:
    """File a national application in place of the current right's designation."""
    file_right(story, "transforms")


def extend(story: Story) -> None:
    """Extend the right to as many as three offices, mostly new ones."""
    right = story.right
    covered_offices = {right.origin, *(part.office for part in right.list_live_parts(story.today))}
    new_offices = [office for office in story.offices if office not in covered_offices]
    count = story.rng.between(1, 3)
    designated = tuple(sorted({story.choose_mostly(new_offices, story.offices) for _ in range(count)}))
    route = story.choose_mostly(("", "", "", "direct"), ("madrid", "pct", "hague"))
    office = story.choose_mostly([right.origin], [story.office])
    extension = steps.Extend(right.id, office, designated, route, claims_priority=len(designated) == 1)
    story.add_step("extend", extension)


def assign(story: Story) -> None:
    """Assign the right or a share, sometimes only for some goods or one office."""
    rng = story.rng
    seller = story.draw_owner()
    signer, is_ordered = story.draw_signer_and_order()
    sellers_share = story.right.title.share_of(seller) or Fraction(1)
    share = story.choose_mostly([sellers_share, sellers_share, Fraction(1, 3)], [Fraction(1)])
    buyer = story.draw_counterparty(seller)
    goods = story.draw_goods() if rng.happens(1, 3) else ()
    assignment = steps.Assign(
        story.right_id,
        signer,
        seller,
        buyer,
        share,
        goods,
        signed=story.draw_signing_date(),
        consent=story.draw_consent(),
        ordered=is_ordered,
        territory=story.draw_territory()[:1] if rng.happens(1, 10) else (),
    )
    story.add_step("assign", assignment)


def sell(story: Story) -> None:
    """Assign the whole right, with everybody's consent."""
    seller = story.draw_owner()
    buyer = story.draw_counterparty(seller)
    consent = tuple(sorted(PARTIES))
    story.add_step("assign", steps.Assign(story.right_id, story.office, seller, buyer, consent=consent))


def sell_twice(story: Story) -> None:
    """Sell the right to two buyers. The older contract may come second, and that buyer may know of the first."""
    rng = story.rng
    seller = story.draw_owner()
    buyers = rng.sample([party for party in PARTIES if party != seller], 2)
    signing_dates = [story.today - days * DAY for days in rng.sample((1, 10, 40, 89, 92, 120), 2)]
    for buyer, signed_on in zip(buyers, signing_dates, strict=True):
        notice_of = story.steps[-1].id if buyer == buyers[1] and rng.happens(1, 2) else ""
        assignment = steps.Assign(story.right_id, story.office, seller, buyer, signed=signed_on, notice_of=notice_of)
        story.add_step("assign", assignment)


def license_right(story: Story) -> None:
    """Grant a licence or a sub-licence, or end a licence."""
    rng = story.rng
    signer, is_ordered = story.draw_signer_and_order()
    licensees = story.list_licensees()
    if licensees and rng.happens(1, 5):
        story.add_step("end-licence", steps.OfHolder(story.right_id, story.office, story.draw_party(*licensees)))
        return

    licensor = story.draw_party(*licensees) if licensees and rng.happens(1, 2) else story.draw_owner()
    licensee = story.draw_counterparty(licensor)
    territory = story.draw_territory()
    is_exclusive = rng.happens(1, 3)
    term = rng.choose(_LICENCE_TERMS)
    may_sublicense = rng.happens(1, 2)
    goods = story.draw_goods()
    signed_on = story.draw_signing_date()
    licence = steps.License(
        story.right_id, signer, licensor, licensee, territory, is_exclusive, term, may_sublicense, goods, signed_on,
        consent=story.draw_consent(), ordered=is_ordered,
    )  # fmt: skip
    story.add_step("license", licence)


def pledge(story: Story) -> None:
    """Pledge the right, sometimes with notice of the last pledge."""
    signer, is_ordered = story.draw_signer_and_order()
    earlier_pledges = [step.id for step in story.steps if step.verb == "pledge"]
    notice_of = earlier_pledges[-1] if earlier_pledges and story.rng.happens(1, 2) else ""
    goods = story.draw_goods()
    signed_on = story.draw_signing_date()
    consent = story.draw_consent()
    owner = story.draw_owner()
    creditor = story.draw_party()
    act = steps.Pledge(story.right_id, signer, owner, creditor, goods, signed_on, consent, notice_of, is_ordered)
    story.add_step("pledge", act)


def seize(story: Story) -> None:
    """Record a seizure of the right, or the insolvency of an owner."""
    is_seizure = story.rng.happens(1, 2)
    signer = story.draw_signer()
    if is_seizure:
        story.add_step("seize", steps.OfHolder(story.right_id, signer, story.draw_party()))
    else:
        insolvency = steps.Insolvency(story.right_id, signer, story.draw_owner(), story.draw_party())
        story.add_step("insolvency", insolvency)


def discharge(story: Story) -> None:
    """Discharge an interest in the right. If there is none, pledge the right instead."""
    holders = [interest.holder for interest in story.right.items.interests if interest.ended_on is None]
    if holders:
        story.add_step("discharge", steps.OfHolder(story.right_id, story.draw_signer(), story.draw_party(*holders)))
    else:
        pledge(story)


def freeze(story: Story) -> None:
    """Freeze or unfreeze the right. One time in four, it is in that state already."""
    is_frozen = story.part is not None and bool(story.part.frozen_by)
    is_redundant = story.rng.happens(1, 4)
    verb = "unfreeze" if is_frozen != is_redundant else "freeze"
    story.add_step(verb, steps.Simple(story.right_id, story.draw_signer()))


def surrender(story: Story) -> None:
    """Surrender the right, or some of its classes."""
    signer, is_ordered = story.draw_signer_and_order()
    requester = story.draw_owner() if story.rng.happens(2, 3) else None
    goods = story.draw_goods() or story.draw_goods()  # a second try makes a partial surrender more likely
    act = steps.Simple(
        story.right_id, signer, by=requester, part_of=goods, consent=story.draw_consent(), ordered=is_ordered
    )
    story.add_step("surrender", act)


def oppose(story: Story) -> None:
    """Oppose the right at the current office."""
    opposition = steps.Simple(story.right_id, story.office, by=story.draw_party(), part_of=story.draw_goods())
    story.add_step("oppose", opposition)


def challenge_right(story: Story, ground: str = "") -> None:
    """Challenge the right on this ground, or on a random one."""
    ground = ground or story.rng.choose(("opposition", "non-use", "invalidity", "title"))
    challenge = steps.Challenge(story.right_id, story.office, story.draw_party(), ground, story.draw_goods())
    is_absolute = ground == "invalidity" and story.rng.happens(1, 3)
    story.add_step("challenge", with_fields(challenge, absolute=is_absolute))


def attack_basis(story: Story) -> None:
    """Surrender or challenge the right at its office of origin, on which an international registration depends."""
    if story.right.origin in story.core:
        story.office = story.right.origin
    if story.rng.happens(1, 2):
        surrender(story)
    else:
        challenge_right(story, "invalidity")


def decide(story: Story) -> None:
    """Uphold or reject a challenge, mostly a pending one."""
    rng = story.rng
    all_challenges = [challenge.reference for challenge in story.right.items.challenges]
    # A scenario file cannot name a challenge that a right has inherited.
    names_challenge = "/" not in story.right_id and rng.happens(2, 3)
    reference = story.choose_mostly(story.pending_challenges, all_challenges) if names_challenge else ""
    goods = story.draw_goods() if rng.happens(1, 2) else ()
    decision = steps.Decide(
        story.right_id, story.draw_signer(), upheld=rng.happens(1, 2), challenge=reference, part_of=goods
    )
    story.add_step("decide", decision)


def uphold(story: Story) -> None:
    """Uphold the latest pending challenge."""
    signer = story.draw_signer()
    challenge = story.pending_challenges[-1] if story.pending_challenges else ""
    if any(step.id == challenge and step.right != story.right_id for step in story.steps):
        challenge = ""  # a scenario file cannot name a challenge that a division has inherited
    story.add_step("decide", steps.Decide(story.right_id, signer, upheld=True, challenge=challenge))


def record_use(story: Story) -> None:
    """Record a use of the right, mostly by its owner or a licensee."""
    user = story.rng.choose((None, story.draw_owner(), story.draw_party(*story.list_licensees())))
    use = steps.Use(story.right_id, story.office, user, story.draw_goods(), story.draw_signing_date())
    story.add_step("use", use)


def refuse(story: Story) -> None:
    """Refuse the right, or some of its classes."""
    goods = story.draw_goods() or story.draw_goods()  # a second try makes a partial refusal more likely
    story.add_step("refuse", steps.Examine(story.right_id, story.office, goods))


def examine(story: Story) -> None:
    """Grant or refuse the right, or decide on it."""
    roll = story.rng.below(6)
    part = story.part
    awaits_grant = part is not None and (part.state is State.EXAMINATION or GRANT in part.awaits)
    # A grant makes the office wait for it from the filing on, which the story's own registers cannot foresee.
    if roll < 3 and (awaits_grant or story.rng.happens(1, 8)):
        story.add_step("grant", steps.Examine(story.right_id, story.office))
    elif roll < 4:
        story.add_step("decide", steps.Decide(story.right_id, story.office, upheld=story.rng.happens(1, 3)))
    else:
        refuse(story)


def renew(story: Story) -> None:
    """Renew the right at the current office, or at the one that keeps its international registration."""
    international = story.right.international
    keeper = (
        international.renewing_office if international and international.renewing_office in story.core else story.office
    )
    story.add_step("renew", steps.Simple(story.right_id, story.rng.choose((keeper, story.office))))


def maintain(story: Story) -> None:
    """Renew the right, correct an entry or, mostly where one is outstanding, record a change of owner."""
    unrecorded_at = [office for office in story.right.unrecorded_at if office in story.core]
    recordal_weight = 6 if unrecorded_at else 1
    verb = story.rng.choose(("renew", "correct", *["record"] * recordal_weight))
    story.add_step(verb, steps.Simple(story.right_id, story.choose_mostly(unrecorded_at, [story.office])))


def certify(story: Story) -> None:
    """Issue a certificate of the right or of a batch of goods, or verify an earlier certificate."""
    rng = story.rng
    if story.certificates and rng.happens(1, 2):
        story.add_step("verify", steps.Verify(rng.choose(story.certificates), story.office))
        return

    if rng.happens(1, 2):
        holders = [batch.holder for batch in story.right.goods]
        requester = story.draw_party(*holders) if holders else story.draw_owner()
        act = steps.Certify(story.right_id, story.home, "batch", story.draw_party(), requester)
    else:
        act = steps.Certify(story.right_id, story.home)
    story.add_step("certify", act)
    story.certificates.append(story.steps[-1].id)
