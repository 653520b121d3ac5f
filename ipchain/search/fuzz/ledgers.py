"""Random schedules on two or three ledgers: any models and proofs, halts at every moment of a crossing, bad relayers.

Two schedules in three also have one of the `_OCCASIONS`: a lie within what the link bears, or a motion about the link.
In one of three a packet overtakes another, and one of three has a value chain: fees, royalties and deposits.
Some without an occasion have decisions that one ledger follows.
The faults end early, and the run goes on for longer than `nothing-lost-between` allows a packet to wait.

Not here: the steps (`ledger_acts`).
"""

from collections.abc import Callable
from dataclasses import replace
from itertools import chain
from typing import Final

from msgspec import structs

from ipchain.checkers.verdict import Finding
from ipchain.consensus.catalogue import MODELS
from ipchain.experiment.runner import Result
from ipchain.names import MILLISECOND
from ipchain.random_streams import RandomStream
from ipchain.rights.clauses import EDITION_2026, EDITION_2027, ENTITLEMENT, RESTORATION
from ipchain.rights.neighbours import SHARES
from ipchain.scenario.files import ScenarioText
from ipchain.scenario.loader import load_text
from ipchain.scenario.model import Budget, Scenario
from ipchain.scenario.sections.faults import Fault
from ipchain.scenario.yaml.writing import format_inline_list
from ipchain.search.fuzz.fault_kinds import relay_trouble
from ipchain.search.fuzz.ledger_acts import FOR_VALUE_CHAINS, HOLDINGS, HOLDINGS_FILE, MOMENTS, PARTIES, Story
from ipchain.search.fuzz.overlay import DRAWN
from ipchain.search.shrinking.reproduction import kind_of
from ipchain.trace import FaultBegan

LEDGERS: Final = "ledgers"
"""The target of `ipchain fuzz` that draws these schedules."""

_NAME: Final = "drawn-ledgers-"
_ACTING: Final = {"west": ("EM", "GB"), "east": ("JP", "KR"), "north": ("AU", "US")}
_INVENTED: Final = {"west": ("QM", "QN", "QO"), "east": ("QP", "QR", "QS"), "north": ("QT", "QU", "QV")}
"""Only these lie or are expelled."""
_PAIRS: Final = (("west", "east"), ("east", "north"), ("west", "north"))
"""One link joins two ledgers, two make a row and three a circle. The first is the `bridge`."""


def drawn_ledgers(seed: int, law: str = EDITION_2027) -> Scenario:
    """The schedule of this seed. Its ledgers have this law, or an older one and perhaps a vote on this one."""
    chance = RandomStream(seed, "fuzz:ledgers")
    schedule = _Schedule(chance, law)
    if schedule.shares_records and RandomStream(seed, "fuzz:ledgers:value-chain").happens(1, 3):
        schedule.with_value_chain()
    if chance.happens(2, 3):
        chance.choose(_OCCASIONS if schedule.shares_records else _OCCASIONS[:_OF_ANY_EDITION])(schedule)
    elif schedule.shares_records and (following := RandomStream(seed, "fuzz:ledgers:following")).happens(1, 3):
        _followed_decisions(schedule, following)
    overtaking = RandomStream(seed, "fuzz:ledgers:overtaking")
    if overtaking.happens(1, 3):
        (_stale_news if len(schedule.pairs) == len(_PAIRS) else _early_return)(schedule, overtaking)
    reform = RandomStream(seed, "fuzz:ledgers:reform")
    for ledger in schedule.seats if not schedule.shares_records and reform.happens(3, 4) else ():
        if reform.happens(5, 6):
            schedule.motion(ledger, reform.between(2, 12), f"upgrade, version: law {law}")
    name = f"{_NAME}{seed}"
    scenario = load_text(ScenarioText(name, name, schedule.text(seed).encode(), ((HOLDINGS_FILE, HOLDINGS),)))
    troubles = (_trouble(chance, scenario, schedule.story.crossings, number) for number in range(chance.below(4)))
    return replace(scenario, faults=(*scenario.faults, *troubles), budget=Budget())


def has_known_hole(result: Result) -> bool:
    """True for a drawn schedule in which a hash lock doubled a title after a fault had begun."""
    first_fault = next((at for at, _ in result.trace.only(FaultBegan)), result.ended_at_us)
    return result.scenario.name.startswith(_NAME) and any(
        one.finding is Finding.DOES_NOT_HOLD
        and kind_of(one.observed) == ("one-title.lock",)
        and first_fault < (one.first_bad_at or 0)
        for one in result.verdicts
    )


def _trouble(chance: RandomStream, scenario: Scenario, crossings: list[str], number: int) -> Fault:
    """Relayers fail by the clock, or at a moment of a crossing. Later packets overtake those that slow ones hold."""
    what = relay_trouble(chance, chance.choose(scenario.links))
    lasts_us = chance.between(500, chance.choose((3_000, 20_000))) * MILLISECOND
    fault = Fault(
        f"{DRAWN}relay-{number}", "relay", what, chance.between(1, 20_000) * MILLISECOND, None, lasts_us, "", 0
    )
    if chance.happens(1, 2):
        return fault
    return structs.replace(fault, from_us=None, after=chance.choose(crossings), reaches=chance.choose(MOMENTS))


class _Schedule:
    """The parts of the file. An occasion concerns the `bridge`, and what `west` sends over it."""

    def __init__(self, chance: RandomStream, law: str) -> None:
        self.chance = chance
        self.shares_records = chance.happens(7, 8)
        self.law = law if self.shares_records else EDITION_2026
        self.pairs = _PAIRS[: chance.choose((1, 1, 1, 2, 3))]
        self.models = {name: chance.choose(tuple(MODELS)) for pair in self.pairs for name in pair}
        self.seats = {name: self._seats(name) for name in self.models}
        self.links = [self._link() for _ in self.pairs]
        self.bridge = self.links[0]
        self.steps: list[str] = []
        self.faults: list[str] = []
        self.more: list[str] = []
        self.notaries: dict[str, list[str]] = {}
        self.reviews: dict[str, int] = {}
        self.first, self.must_move, self.has_value_chain = "at: 2 s", False, False
        neighbours = {
            name: [other for pair in self.pairs if name in pair for other in pair if other != name]
            for name in self.models
        }
        acting = {name: _ACTING[name] for name in self.models}
        restores = RESTORATION.is_in(self.law)
        self.story = Story(chance, acting, neighbours, shares_records=self.shares_records, restores=restores)
        self.homes = dict.fromkeys(PARTIES, "EM")
        if ENTITLEMENT.is_in(law) and chance.happens(1, 4):
            self.homes["ben"] = "AR"  # outside the Madrid and Hague systems

    def _seats(self, name: str) -> list[str]:
        return [*_ACTING[name], *_INVENTED[name][: 2 if MODELS[self.models[name]].trust == "may lie" else 1]]

    def _link(self) -> dict[str, object]:
        chance = self.chance
        proof = chance.choose(("members", "members", "notaries", "hash-lock"))
        keys: dict[str, object] = {
            "proof": proof,
            "relayers": chance.between(1, 3),
            "expires": f"{chance.choose((5, 8, 20, 120))} s",
        }
        if self.shares_records and chance.happens(1, 8):
            keys["shares"] = format_inline_list(chance.sample(SHARES, chance.between(1, len(SHARES) - 1)))
        return keys

    def with_value_chain(self) -> None:
        """Seat the offices that it needs."""
        self.has_value_chain = True
        for name, offices in FOR_VALUE_CHAINS.items():
            self.seats[name] += offices

    def with_liar(self) -> str:
        """Add a member and notary to `west` that may lie or leave: the link and the ledger do without it."""
        if self.models["west"] == "hub":  # its one signer is all the trust there is
            self.models["west"] = "raft"
        self.seats["west"].append(_INVENTED["west"][-1])
        self.notaries["west"] = [*_ACTING["west"], _INVENTED["west"][-1]]
        return _INVENTED["west"][-1]

    def relayers(self, what: str, when: str = "") -> None:
        """All relayers of the bridge misbehave; without `when`, from the start."""
        when = when or f"at: 1 s, for: {self.chance.between(8, 25)} s"
        self.faults.append(f"{when}, relay: {{link: bridge, what: {what}}}")

    def motion(self, ledger: str, at_s: int, what: str) -> None:
        """All members of a ledger adopt it."""
        name, ballots = f"motion-{len(self.steps)}", ", ".join(f"{office}: yes" for office in self.seats[ledger])
        self.steps.append(f"id: {name}, at: {at_s} s, propose: {{at_office: {_ACTING[ledger][0]}, decision: {what}}}")
        self.steps.append(f"vote: {{proposal: {name}, ballots: {{{ballots}}}}}")

    def text(self, seed: int) -> str:
        """Draw the story and the halts, and write the file."""
        chance, story = self.chance, self.story
        story.draw("EM", self.first, chance.choose(_ACTING["east"]), must_move=self.must_move)
        if chance.happens(1, 4):
            story.draw("KR", "at: 3 s", "GB")
        if self.has_value_chain:
            story.draw_value_chain(shares_deposits=not any("shares" in link for link in self.links))
        self.faults += (self._halt(number) for number in range(chance.below(3)))
        if story.has_holdings:
            self.more.append(f"holdings: {{EM: {HOLDINGS_FILE}}}")
        offices = ", ".join(map(self._office, dict.fromkeys(chain.from_iterable(self.seats.values()))))
        ledgers = (
            f"{name}: {{offices: {format_inline_list(self.seats[name])}, consensus: {self.models[name]}}}"
            for name in self.seats
        )
        parties = (f"{one}: {{name: {one.capitalize()}, home: {home}}}" for one, home in self.homes.items())
        lists = {"links": list(map(self._link_text, self.pairs, self.links)), "steps": self.steps + story.steps}
        return "\n".join(
            (
                f"ipchain: 1\ntitle: Schedule {seed} on several ledgers\nseed: {seed}\nduration: 130 s",
                f"law: {self.law}",
                f"offices: {{{offices}}}\nnetwork: {{delay: 10 ms}}\nledgers: {{{', '.join(ledgers)}}}",
                f"parties: {{{', '.join(parties)}}}",
                *self.more,
                *(f"{key}: {_entries(lines)}" for key, lines in {**lists, "faults": self.faults}.items()),
            )
        )

    def _office(self, code: str) -> str:
        if code.startswith("Q"):
            return f"{code}: {{name: Place {code}, near: EM}}"
        return f"{code}: {{review: {self.reviews.get(code, 0)} s}}"

    def _link_text(self, pair: tuple[str, str], keys: dict[str, object]) -> str:
        notaries = [one for name in pair for one in self.notaries.get(name, self.seats[name][:3])]
        keys = {"id": "bridge" if pair == _PAIRS[0] else "-".join(pair), "between": format_inline_list(pair), **keys}
        keys |= {"notaries": format_inline_list(notaries)} if keys["proof"] == "notaries" else {}
        return ", ".join(f"{key}: {value}" for key, value in keys.items())

    def _halt(self, number: int) -> str:
        """Mostly at a moment of a crossing; else by the clock, which also strikes between them."""
        chance = self.chance
        ledger = chance.choose(tuple(self.seats))
        begins = self.story.moment() if chance.happens(1, 4) else f"after: out, reaches: {chance.choose(MOMENTS)}"
        begins = begins if chance.happens(2, 3) else f"at: {chance.between(2_000, 20_000)} ms"
        one, two = (
            f"crash: {chance.choose(self.seats[ledger])}",
            f"crash: {format_inline_list(chance.sample(self.seats[ledger], 2))}",
        )
        cuts = ("partition: {isolate: random 2}", "partition: {isolate: leader}")
        what = chance.choose(("crash: all", "crash: all", "pause: all", "crash: leader", one, two, *cuts))
        return f"id: {DRAWN}halt-{number}, {begins}, for: {chance.between(500, 20_000)} ms, ledger: {ledger}, {what}"


def _entries(lines: list[str]) -> str:
    return "".join(f"\n  - {{{line}}}" for line in lines) or "[]"


# ---- overtaking: each has a right of its own ----------------------------------------------------

_FILED: Final = "at: 2 s, register: {right: quick, kind: trade-mark, nice_classes: [3], at_office: EM, owner: ann}"


def _stale_news(schedule: _Schedule, chance: RandomStream) -> None:
    """A right stands on a whole circle, and is sold in shares while one link is slow."""
    extended = (
        "extend: {right: quick, at_office: EM, to: [JP, AU]}",
        "extend: {right: quick, at_office: JP, to: [US]}",
    )
    sale = "assign: {right: quick, at_office: EM, from: ann, to: ben, share: 1/10}"
    schedule.steps += (_FILED, *extended, f"id: quick-sale, {sale}", sale, sale)
    slow = f"relay: {{link: west-north, what: slow, delay: {chance.between(3, 15)} s}}"
    schedule.faults.append(f"after: quick-sale, reaches: submitted, for: {chance.between(2, 10)} s, {slow}")


def _early_return(schedule: _Schedule, chance: RandomStream) -> None:
    """A title is sent back at once, while the answer to its way out is slow."""
    out, back = "right: quick, at_office: EM, to_office: JP", "right: quick, at_office: JP, to_office: EM"
    taken = "after: quick-out, reaches: taken"
    schedule.steps += (_FILED, f"id: quick-out, move: {{{out}}}", f"{taken}, move: {{{back}}}")
    schedule.relayers("slow, delay: 10 s", f"{taken}, for: {chance.between(500, 2_000)} ms")


# ---- occasions ----------------------------------------------------------------------------------


def _expulsion(schedule: _Schedule) -> None:
    """The office goes on signing false lists, or a forger keeps the proofs that it signed."""
    liar = schedule.with_liar()
    schedule.motion("west", schedule.chance.between(2, 12), f"expel-office, office: {liar}")
    schedule.relayers(schedule.chance.choose((f"lying, signers: [{liar}]", "forging")))


def _theft(schedule: _Schedule) -> None:
    lasts_s = schedule.chance.between(1, 15)
    schedule.faults.append(f"at: 500 ms, for: {lasts_s} s, key: {{office: {schedule.with_liar()}, event: stolen}}")
    schedule.relayers("lying")


def _replaced_key(schedule: _Schedule) -> None:
    """Two keys would be enough, but the stolen one is replaced before the lie."""
    liar = schedule.with_liar()
    schedule.bridge |= {"proof": "notaries"}
    schedule.steps.append("id: new-key, at: 1 s, rotate-key: {at_office: GB}")
    schedule.first = "after: new-key"
    schedule.faults.append("at: 500 ms, for: 40 s, key: {office: GB, event: stolen}")
    schedule.relayers(f"lying, signers: [{liar}]", "after: out, reaches: taken, for: 12 s")
    schedule.more.append("expect: [{id: members-vouch, always: members-vouch}]")


def _sleep(schedule: _Schedule) -> None:
    """The members change while the relayers are silent, perhaps for so long that the link sleeps."""
    schedule.bridge |= {"heard_within": "24 s"}
    schedule.motion("west", schedule.chance.between(2, 8), f"expel-office, office: {schedule.with_liar()}")
    schedule.relayers("silent", f"at: {schedule.chance.between(3, 8)} s, for: {schedule.chance.between(10, 32)} s")
    for ledger in _PAIRS[0]:
        schedule.motion(ledger, 42, "upgrade, reopens: bridge")


def _shared_office(schedule: _Schedule) -> None:
    """One office sits on both ledgers of the bridge."""
    schedule.seats["east"].append(_INVENTED["west"][0])


def _outsider(schedule: _Schedule) -> None:
    """One notary lies, and an office that is none makes up the number."""
    schedule.bridge |= {"proof": "notaries"}
    schedule.relayers(f"lying, signers: [{schedule.with_liar()}, {_INVENTED['west'][0]}]")


def _release(schedule: _Schedule) -> None:
    """A title is released before its packet expires, or after an expiry that the receiver has slept through."""
    is_early = schedule.chance.happens(1, 2)
    schedule.bridge |= {"proof": "members", "expires": "2 min" if is_early else "5 s"}
    schedule.must_move = True
    schedule.relayers("silent", f"at: 1 s, for: {25 if is_early else 60} s")
    schedule.motion("west", schedule.chance.between(8, 20), "upgrade, releases: out")


def _other_signers(schedule: _Schedule) -> None:
    """The sender names other notaries and the receiver another number, while a forger leaves signatures out."""
    chance, liar = schedule.chance, schedule.with_liar()
    schedule.bridge |= {"proof": "notaries"}
    notaries = format_inline_list(chance.sample([one for one in schedule.seats["west"] if one != liar], 3))
    schedule.motion("west", chance.between(2, 12), f"upgrade, link: bridge, notaries: {notaries}")
    schedule.motion("east", chance.between(2, 12), f"upgrade, link: bridge, signatures: {chance.between(2, 3)}")
    schedule.relayers(chance.choose(("forging", f"lying, signers: [{liar}]")))


def _load(schedule: _Schedule) -> None:
    """Offices of both ledgers file, sell and extend, and under proofs they move titles."""
    mix = "register: 2, assign: 2, extend: 2" + ", move: 1" * (schedule.bridge["proof"] != "hash-lock")
    where = "at_offices: [GB, KR], to: [EM, JP]"
    schedule.more.append(f"load: [{{register: {{kind: design}}, rate: 1/s, until: 12 s, mix: {{{mix}}}, {where}}}]")


def _review(schedule: _Schedule) -> None:
    """Clerks take their time, perhaps longer than a packet lasts."""
    schedule.reviews = {office: schedule.chance.between(1, 12) for office in (*_ACTING["west"], *_ACTING["east"])}


def _followed_decisions(schedule: _Schedule, chance: RandomStream) -> None:
    """`east` is shown a suspension and the readmission, each twice. The later decision may overtake the earlier."""
    office, test = schedule.with_liar(), chance.choose(("own-quota", "adopted", "unanimous"))
    follows = f"{{east: {{decisions: [suspend-office, readmit-office], test: {test}}}}}"
    schedule.bridge |= {"expires": "2 min", "follows": follows}
    for at_s, decision in ((2, "suspend-office"), (9, "readmit-office")):
        shown = f"recognise: {{decision_of: motion-{len(schedule.steps)}, at_office: JP}}"
        schedule.motion("west", at_s, f"{decision}, office: {office}")
        schedule.steps += (f"at: {at_s + after_s} s, {shown}" for after_s in (4, chance.between(5, 20)))
    schedule.relayers(f"slow, delay: {chance.between(2, 25)} s", "at: 5 s, for: 5 s")
    schedule.more.append("expect: [{id: follows-by-its-test, always: follows-by-its-test}]")


_OCCASIONS: Final[tuple[Callable[[_Schedule], None], ...]] = (
    *(_expulsion, _theft, _replaced_key, _sleep, _shared_office),
    *(_outsider, _release, _other_signers, _load, _review),
)
_OF_ANY_EDITION: Final = 5
"""So many of them need no rule of the edition 2027-01."""
