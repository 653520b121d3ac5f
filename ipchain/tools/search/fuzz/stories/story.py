"""A story while it is drawn: its steps, its registers, and the random choices that all its parts use."""

from collections.abc import Callable, Sequence
from datetime import date, timedelta
from itertools import product
from typing import Final

from ipchain.foundation.names import OfficeId, PartyId, RightId
from ipchain.foundation.random_streams import RandomStream
from ipchain.rights.life_cycles.lifecycle import State
from ipchain.rights.office_law.legal_profile import Kind, Term
from ipchain.rights.records.items import ANNUAL_FEE, DECLARATION, RENEWAL_FEE
from ipchain.rights.records.parts import ADVERTISE, GRANT, RegisterPart
from ipchain.rights.records.right import Right
from ipchain.scenario.data.law_editions import find_treaty_non_members
from ipchain.scenario.model import Scenario
from ipchain.scenario.sections import steps
from ipchain.scenario.sections.steps import STEP_VERBS, Step, add_stated_facts, add_tracked_duties
from ipchain.scenario.standalone_registers import StandaloneRegisters

PARTIES: Final = tuple(map(PartyId, ("holder", "buyer", "licensee", "rival", "bank")))
GOODS: Final = (9, 25, 42)
KINDS: Final = (*[Kind.TRADE_MARK] * 7, Kind.PATENT, Kind.PATENT, Kind.DESIGN, Kind.UTILITY_MODEL)
FEES: Final = (ANNUAL_FEE, RENEWAL_FEE, DECLARATION)
DAY: Final = timedelta(days=1)
StoryAct = steps.RightAct | steps.Certify | steps.Verify | steps.Disclose | steps.Prove | steps.Jump
_LONGEST_JUMP_DAYS: Final = 9_000


class Story:
    """The steps drawn so far, and the registers after them. The next act concerns `right_id` at `office`."""

    def __init__(self, scenario: Scenario, rng: RandomStream, home: OfficeId, core: Sequence[OfficeId]) -> None:
        self._executor = StandaloneRegisters(scenario, core)
        self.laws = self._executor.laws
        self.registers = self._executor.registers
        self.rng = rng
        self.core = core
        self._courts = {register: court for court, register in scenario.courts.items()}
        self.offices = [code for code in self.laws if code not in scenario.courts]
        """All offices that are not courts."""
        self.core_offices = [code for code in self.offices if code in core]
        self.home = home
        """It issues the certificates, because it stays a member and is never Byzantine."""

        non_member_homes = find_treaty_non_members(self.laws[home].profile)
        self._outsiders = {party.id: party.home for party in scenario.parties if party.home in non_member_homes}
        self.has_stated_days = rng.happens(1, 2)
        """Whether offices may publish and grant in steps of their own."""

        self.steps: list[Step] = []
        self.certificates: list[str] = []
        self.right_id = RightId("told")
        self.office = home
        self.received_on = scenario.calendar
        """The day on which the office received the next request."""
        self.awaited_steps: list[Step] = []
        """The publications and grants that an office waits for. Each of them becomes a step."""
        self.non_owners: list[PartyId] = []
        """While there are any, they act in place of the owners."""

    # ---- the present state -----------------------------------------------------------------------

    @property
    def today(self) -> date:
        """The legal date after the steps so far."""
        return self._executor.today

    @property
    def right(self) -> Right:
        """The current right, as the current office's register has it."""
        right = self.registers.right(self.right_id)
        assert right is not None, self.right_id
        return right.seen_from(self.office)

    @property
    def part(self) -> RegisterPart | None:
        """The current right's part in the current office's register, if it has one."""
        return self.right.find_part(self.office, self.today)

    @property
    def is_live(self) -> bool:
        """Whether the current part is pending or in force."""
        part = self.part
        return part is not None and part.is_live

    @property
    def is_under_examination(self) -> bool:
        """Whether the current part is being examined."""
        part = self.part
        return part is not None and part.state is State.EXAMINATION

    @property
    def pending_challenges(self) -> list[str]:
        """The references of the challenges that are pending at the current office."""
        return [
            challenge.reference
            for challenge in self.right.items.challenges
            if challenge.office == self.office and challenge.result == "pending"
        ]

    def list_licensees(self) -> list[PartyId]:
        """List the licensees of the current right."""
        return [licence.licensee for licence in self.right.licences]

    def list_live_core_offices(self, right: Right) -> list[OfficeId]:
        """List the offices of the core at which this right is live."""
        return [part.office for part in right.list_live_parts(self.today) if part.office in self.core]

    def focus_on(self, right_id: RightId, office: OfficeId) -> None:
        """Let the next act concern this right at this office."""
        self.right_id = right_id
        self.office = office

    # ---- random choices that mostly fit the present state ----------------------------------------

    def choose_mostly[Item](self, preferred: Sequence[Item], fallback: Sequence[Item]) -> Item:
        """Choose from `preferred` seven times in eight, unless it is empty. Otherwise choose from `fallback`."""
        return self.rng.choose(preferred if preferred and self.rng.happens(7, 8) else fallback)

    def draw_party(self, *preferred: PartyId) -> PartyId:
        """Draw a party, mostly one of the preferred."""
        return self.choose_mostly(preferred, PARTIES)

    def draw_counterparty(self, party: PartyId) -> PartyId:
        """Draw a party, mostly another than this one."""
        return self.draw_party(*(candidate for candidate in PARTIES if candidate != party))

    def draw_owner(self) -> PartyId:
        """Draw a party, mostly an owner of the current right."""
        if self.non_owners:
            return self.draw_party(*self.non_owners)
        return self.draw_party(*(token.owner for token in self.right.title.tokens))

    def draw_goods(self) -> tuple[int, ...]:
        """Draw the Nice classes to which an act is limited. Empty means the whole right."""
        if self.right.nice_classes and self.rng.happens(1, 3):
            return tuple(sorted(self.rng.sample(GOODS, self.rng.between(1, 2))))
        return ()

    def draw_territory(self) -> tuple[OfficeId, ...]:
        """Draw one or two offices. A scenario file may name only those to which a step filed or extended the right."""
        acts = [step.act for step in self.steps if step.right == self.right_id]
        candidates = [act.at_office for act in acts if isinstance(act, steps.Register)]
        candidates += [office for act in acts if isinstance(act, steps.Extend) for office in act.to]
        candidates = candidates or self.offices

        live_offices = [part.office for part in self.right.list_live_parts(self.today) if part.office in candidates]
        count = self.rng.choose((1, 1, 2))
        return tuple(sorted({self.choose_mostly(live_offices, candidates) for _ in range(count)}))

    def draw_consent(self) -> tuple[PartyId, ...]:
        """Draw who consents: none, about half or all of the owners, creditors and licensees, and rarely a stranger."""
        right = self.right
        parties = {token.owner for token in right.title.tokens}
        parties.update(interest.holder for interest in right.items.interests)
        parties.update(self.list_licensees())
        if self.rng.happens(1, 8):
            parties.add(self.draw_party())
        consenting_halves = self.rng.below(3)
        return tuple(party for party in sorted(parties) if self.rng.happens(consenting_halves, 2))

    def draw_signing_date(self) -> date | None:
        """Draw the day of a contract, which may even be tomorrow. None means that it has no date."""
        days_ago = self.rng.choose((None, None, None, None, 0, 1, 20, 100, -1))
        return None if days_ago is None else self.today - days_ago * DAY

    def draw_signer(self) -> OfficeId:
        """Draw the current office, or its court."""
        return self._courts.get(self.office, self.office) if self.rng.happens(1, 2) else self.office

    def draw_signer_and_order(self) -> tuple[OfficeId, bool]:
        """Draw who signs a dealing, and whether it claims to be a court order. One claim in thirty is wrong."""
        signer = self.draw_signer() if self.rng.happens(1, 2) else self.office
        is_ordered = signer != self.office
        if self.rng.happens(1, 30):
            is_ordered = not is_ordered
        return signer, is_ordered

    # ---- steps -----------------------------------------------------------------------------------

    def add_step(self, verb: str, act: StoryAct, text: steps.Confidential | None = None) -> None:
        """Append and execute a step.

        It waits for the step before it, but not for the response of an office that may stay down.
        """
        step_id = f"told-{len(self.steps)}-{verb}"
        has_entry = STEP_VERBS[verb].build_action is not None
        if not self.steps:
            step = Step(step_id, verb, act, 0, None, "committed", "", "", 0, text)
        else:
            previous = self.steps[-1]
            received_on = self._take_receipt_date() if has_entry and text is None else None
            may_hang = isinstance(previous.act, steps.Extend) and not set(previous.act.to).issubset(self.core)
            step = Step(
                step_id, verb, act, None, previous.id, "accepted" if may_hang else "committed", "", "", 0, text,
                received_on=received_on,
            )  # fmt: skip

        if self.has_stated_days and isinstance(act, steps.Register | steps.Extend):
            self._defer_publication_or_grant(act)
        self.steps.append(step)

        if isinstance(act, steps.Register | steps.Extend | steps.Assign):
            known_steps = (*self.awaited_steps, *self.steps)
            steps_on_right = [known_step for known_step in known_steps if known_step.right == step.right]
            step = add_stated_facts(steps_on_right, self._outsiders)[-1]
        self._executor.execute_step(step)

    def _take_receipt_date(self) -> date | None:
        """Return the day on which the next request was received, or None for today. Reset that day to today.

        One request in fifteen that has no earlier day gets one at random.
        """
        received_on = self.received_on
        if received_on == self.today and self.rng.happens(1, 15):
            received_on = self.today - self.rng.choose((1, 5, 14, 15)) * DAY
        self.received_on = self.today
        return received_on if received_on < self.today else None

    def jump_to(self, day: date) -> None:
        """Move the calendar forward to this day. Do nothing if the day has come already."""
        while day > self.today:
            days = min((day - self.today).days, _LONGEST_JUMP_DAYS)
            self.add_step("jump", steps.Jump(Term(days=days)))
            self.received_on = self.today

    def _defer_publication_or_grant(self, act: steps.Register | steps.Extend) -> None:
        """Let some of the offices that get the right publish or grant it in a later step."""
        offices = act.to if isinstance(act, steps.Extend) else (act.at_office,)
        for office, verb in product(offices, (ADVERTISE, GRANT)):
            if office in self.core and "/" not in act.right and self.rng.happens(1, 3):
                step = Step("", verb, steps.Examine(act.right, office), 0, None, "committed", "", "", 0)
                self.awaited_steps.append(step)

    def add_awaited_step(self) -> None:
        """Add one of the deferred publications and grants."""
        step = self.awaited_steps.pop(self.rng.below(len(self.awaited_steps)))
        right_id = RightId(step.right)
        if self.registers.right(right_id) is not None:
            self.focus_on(right_id, step.office)
            self.jump_to(self.today + self.rng.choose((0, 0, 1, 70, 100, 600)) * DAY)
        self.add_step(step.verb, steps.Examine(right_id, step.office))

    def finish(self) -> tuple[Step, ...]:
        """Add the steps that are still awaited, and return all, completed as the loader of a file would."""
        while self.awaited_steps:
            self.add_awaited_step()
        return add_stated_facts(add_tracked_duties(self.steps), self._outsiders)


AddAct = Callable[[Story], None]
"""Adds an act to a story."""
