"""Draw a story of a European patent that is granted and validated, from the ordinary steps of a patent's life.

It has no backdating, award of the title, correction, or sale back to a former owner. The story keeps only a rough note
of who owns what, so some of its requests are refused. Its days cluster around the ends of periods.
"""

import json
from collections.abc import Sequence
from datetime import date, timedelta
from typing import Final

from ipchain.foundation.random_streams import RandomStream
from ipchain.rights.office_law.calendar import add_term
from ipchain.rights.office_law.legal_profile import Term
from ipchain.rights.office_law.treaty_states import EPO
from ipchain.scenario.loader import parse
from ipchain.scenario.model import Scenario
from ipchain.scenario.reading.editions import GENERATED_MARK

_STATES: Final = ("CH", "DE", "EE", "FR", "GB", "IT", "LT", "MT", "NO", "PL")
_STATES_WITHOUT_LIMIT: Final = ("CH", "DE", "FR", "GB")
_DAY: Final = timedelta(days=1)


def draw_european_story(seed: int) -> Scenario:
    """Draw the story of this seed. Half of all stories have a title for each register."""
    rng = RandomStream(seed, "fuzz:european")
    story = _Story(rng)
    story.add_application()
    story.add_granted_patent()
    document = {
        "ipchain": 1,
        "title": f"A European patent, seed {seed}",
        "seed": seed,
        "calendar": story.filed_on.isoformat(),
        "consensus": "hub",
        "registers": rng.choose(("one-title", "one-title", "separate", "cross-checked")),
        "offices": sorted({EPO, story.origin, *story.states}),
        "parties": [*story.buyers, "Applicant", "Licensee", "Bank", "Rival"],
        "steps": story.steps,
        "expect": [{"always": "due-dates"}],
    }
    scenario, problems = parse(f"{json.dumps(document)}\n{GENERATED_MARK}", f"drawn-law-epc-{seed}")
    assert scenario is not None, problems
    return scenario


class _Story:
    """The steps drawn so far, as a scenario file has them."""

    def __init__(self, rng: RandomStream) -> None:
        self.states = sorted({*rng.sample(_STATES_WITHOUT_LIMIT, 2), *rng.sample(_STATES, rng.between(1, 3))})
        self.origin = rng.choose((EPO, EPO, EPO, "US", "US", self.states[0]))
        self.filed_on = date(2026, 1, 1) + rng.below(730) * _DAY
        self.steps: list[dict[str, object]] = []
        self.buyers: list[str] = []
        self._rng = rng
        self._today = self.filed_on
        self._owners: dict[str, str] = {EPO: "Applicant"}
        """The last buyer at the EPO, and in each state that a validation has named."""
        self._paying_states = rng.sample(self.states, rng.below(3))
        """The states whose fees are paid in steps."""
        self._fees_paid_until = self.filed_on

    def add_application(self) -> None:
        """File at the EPO or enter its regional phase, deal in the application, and grant it."""
        rng = self._rng
        fees = rng.choose(("paid", "paid", "played"))
        self._add("register", self.origin, kind="patent", owner="Applicant", fees=fees)
        paying_offices = [EPO] if fees == "played" else []
        if self.origin != EPO:
            self._jump_to(self._today + rng.between(1, 900) * _DAY)
            self._add("extend", self.origin, to=[EPO])
            self._pay_first_fee(EPO)
        for _ in range(rng.below(3)):
            self._pay_fees_until(self._today + rng.between(1, 200) * _DAY, paying_offices)
            rng.choose((self._sell, self._license, self._pledge))(EPO)

        anniversary = add_term(self.filed_on, Term(years=rng.between(4, 6)))
        granted_on = anniversary + rng.choose((-100, -40, -5, -1, 0, 1, 10, 100, 200)) * _DAY
        self._pay_fees_until(granted_on, paying_offices)
        self._add("grant", EPO)
        self._fees_paid_until = self._today

    def add_granted_patent(self) -> None:
        """Validate the patent around the time limit, go on with random acts, and perhaps outlive its term."""
        rng = self._rng
        granted_on = self._today
        if rng.happens(1, 3):
            self._jump_to(granted_on + rng.below(20) * _DAY)
            self._sell(EPO)
        time_limit = add_term(granted_on, Term(months=3))
        self._jump_to(time_limit + rng.choose((-60, -60, -60, -30, -1, 0, 0, 1, 3, 300)) * _DAY)

        # One state without the fact, or with the first filing, would make the whole request fail.
        states = [state for state in self.states if state not in {"MT", self.origin}]
        self._validate(states[rng.below(2) :] or states)
        if self._today > time_limit:
            self._owners = {
                code: owner for code, owner in self._owners.items() if code in {EPO, *_STATES_WITHOUT_LIMIT}
            }

        for state in self._paying_states:
            self._pay_first_fee(state)

        acts = (
            *[self._sell, self._sell_states, self._record, self._license, self._pledge, self._challenge] * 3,
            self._surrender,
            self._validate_further,
        )
        opposition_end = add_term(granted_on, Term(months=9))
        for _ in range(rng.between(4, 16)):
            day = self._today + rng.choose((0, 1, 10, 30, 60, 300)) * _DAY
            if self._today < opposition_end < day:
                day = opposition_end + rng.between(-1, 2) * _DAY
            self._pay_fees_until(day, self._paying_states)
            is_at_epo = rng.happens(1, 3 if self._today <= opposition_end else 10)
            rng.choose(acts)(EPO if is_at_epo else rng.choose(tuple(self._owners)))

        if rng.happens(1, 3):
            self._surrender(EPO)
            self._record(rng.choose(self.states))
        elif rng.happens(1, 3):
            self._jump_to(add_term(self.filed_on, Term(years=20)) + rng.between(-1, 1) * _DAY)

    def _validate(self, states: list[str]) -> None:
        route = {"route": "validation"} if self._rng.happens(1, 3) else {}
        self._add("extend", EPO, to=states, **route)
        self._owners = dict.fromkeys(states, self._owners[EPO]) | self._owners

    def _validate_further(self, _office: str) -> None:
        self._validate([self._rng.choose(self.states)])

    def _surrender(self, office: str) -> None:
        """Surrender the patent. At the EPO the request may be by a seller or a buyer, with the others or alone."""
        if office != EPO or self._rng.happens(1, 4):
            self._add("surrender", office)
            return
        owners = sorted(set(self._owners.values()))
        requester = self._rng.choose(("Applicant", *self.buyers, *owners))
        others = [owner for owner in owners if owner != requester]
        self._add("surrender", EPO, by=requester, **({"consent": others} if others and self._rng.happens(1, 2) else {}))

    def _draw_territory(self, office: str) -> list[str]:
        """Draw this office and perhaps another, of those with the same owner."""
        offices = [code for code, owner in self._owners.items() if owner == self._owners[office] and code != EPO]
        return sorted({office, self._rng.choose(offices or [office])})

    def _sell(self, office: str, territory: list[str] | None = None) -> None:
        """Sell the seller's states, or these, and submit the contract to this office and perhaps to others."""
        rng = self._rng
        seller = self._owners[office]
        buyer = f"Buyer{len(self.buyers) + 1}"
        self.buyers.append(buyer)
        sold_offices = territory or [code for code, owner in self._owners.items() if owner == seller]
        terms: dict[str, object] = {"from": seller, "to": buyer, "contract": f"sale-{len(self.steps)}"}
        if territory:
            terms["territory"] = territory
        for register in dict.fromkeys((office, *rng.sample(sold_offices, rng.below(len(sold_offices))))):
            self._add("assign", register, **terms)
        self._owners |= dict.fromkeys(sold_offices, buyer)

    def _sell_states(self, office: str) -> None:
        if office != EPO:
            self._sell(office, self._draw_territory(office))

    def _record(self, office: str) -> None:
        self._add("record", office)

    def _license(self, office: str) -> None:
        parties = {"from": self._owners[office], "to": "Licensee"}
        self._add("license", office, **parties, territory=self._draw_territory(office))

    def _pledge(self, office: str) -> None:
        self._add("pledge", office, **{"from": self._owners[office], "to": "Bank"})

    def _challenge(self, office: str) -> None:
        """Oppose the patent, mostly at the EPO, or ask a state to declare it invalid. Half are decided at once."""
        rng = self._rng
        if office == EPO or rng.happens(1, 4):
            self._add("oppose", office, by="Rival")
        else:
            self._add("challenge", office, by="Rival", ground="invalidity")
        if rng.happens(1, 2):
            self._pay_fees_until(self._today + rng.between(1, 400) * _DAY, self._paying_states)
            self._add("decide", office, upheld=rng.happens(1, 2))

    def _pay_first_fee(self, office: str) -> None:
        """Pay a fee that may be deferred, often with the amount of the UK's or Italy's fifth year."""
        self._jump_to(self._today + self._rng.choose((0, 1, 30, 60, 200)) * _DAY)
        amount = {"GB": "90 GBP", "IT": "60 EUR"}.get(office) if self._rng.happens(1, 2) else None
        self._add("pay", office, **{"for": "annual-fee"}, **({"amount": amount} if amount else {}))

    def _pay_fees_until(self, day: date, offices: Sequence[str]) -> None:
        """Go to this day or beyond, and pay most annual fees on the way: around their day, or after six months.

        The EPO's are paid in time, so that most stories reach the grant.
        """
        delays = (0, 20) if EPO in offices else (-20, 0, 0, 0, 20, 20, 182, 200)
        anniversaries = [add_term(self.filed_on, Term(years=years)) for years in range(1, 21)]
        for due_on in anniversaries:
            if not offices or not self._fees_paid_until <= due_on <= day:
                continue
            self._jump_to(due_on + self._rng.choose(delays) * _DAY)
            self._fees_paid_until = due_on + _DAY
            for office in offices:
                if office == EPO or self._rng.happens(7, 8):
                    self._add("pay", office, **{"for": "annual-fee", "fees": "played"})
        self._jump_to(day)

    def _jump_to(self, day: date) -> None:
        if day > self._today:
            self.steps.append({"jump": day.isoformat()})
            self._today = day

    def _add(self, verb: str, office: str, **keys: object) -> None:
        self.steps.append({verb: {"right": "pump", "at_office": office, **keys}})
