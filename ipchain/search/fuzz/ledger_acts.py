"""The story of a random schedule on several ledgers: rights that cross, and every kind of act at any of their offices.

Steps are due by the clock or at a moment of a crossing, so many come while news or a title is on its way. Many are
unlawful on purpose. They are lines of a scenario file, which the loader checks like any other.
"""

from collections.abc import Callable, Mapping, Sequence
from typing import Final

from ipchain.random_streams import RandomStream
from ipchain.scenario.sections.steps import Reaches

MOMENTS: Final[tuple[Reaches, ...]] = ("submitted", "sent", "taken", "final")
_DUE_MS: Final = (5_000, 25_000)
"""When the steps are due that wait for no crossing."""

HOLDINGS_FILE: Final = "drawn-marks.csv"
HOLDINGS: Final = b"""\
Application number,Mark,Status,Filing date,Registration date,Expiry date,Owner,Nice classes
7,SEVEN,Registered,2015-01-01,2015-06-01,2035-01-01,Ann,9;25;42
"""

_MARK: Final = "trade-mark, nice_classes: [9, 25, 42]"
_FOR_PATENTS: Final = {"EM": "GB"}
"""EUIPO has none."""
PARTIES: Final = ("ann", "ben", "cat")
_LONG_TEXTS: Final = ", ".join(letter * 900 for letter in "abcdefghijkl")
"""Documents that make a record longer than one packet."""


def _owner(chance: RandomStream) -> str:
    return chance.choose(("ann", "ann", "ben"))


def _pair(chance: RandomStream) -> str:
    giver = _owner(chance)
    return f"from: {giver}, to: {chance.choose([one for one in PARTIES if one != giver])}"


def _maybe(chance: RandomStream, keys: str) -> str:
    return f", {keys}" * chance.happens(1, 3)


_OF_ANY_EDITION: Final[Mapping[str, Callable[[RandomStream], str]]] = {
    "assign": lambda chance: _pair(chance) + chance.choose(("", ", share: 1/10", ", share: 1/10", ", part_of: [42]")),
    "license": lambda chance: _pair(chance) + _maybe(chance, "exclusive: yes") + _maybe(chance, "sublicence: yes"),
    "record": lambda _: "",
    "renew": lambda _: "",
    "surrender": lambda _: "",
    "correct": lambda _: "grounds: a remark",
    "oppose": lambda _: "by: cat",
    "decide": lambda chance: f"upheld: {chance.choose(('no', 'no', 'yes'))}",
    "freeze": lambda _: "",
}
_WITH_SHARED_RECORDS: Final[Mapping[str, Callable[[RandomStream], str]]] = {
    "challenge": lambda chance: f"by: cat, ground: {chance.choose(('invalidity', 'title', 'non-use'))}",
    "grant": lambda _: "",
    "refuse": lambda _: "part_of: [25]",
    "use": lambda _: "",
    "certify": lambda _: "goods: batch, to: cat",
    "pledge": lambda chance: f"from: {_owner(chance)}, to: cat",
    "seize": lambda _: "by: cat",
    "insolvency": lambda chance: f"of: {_owner(chance)}, administrator: cat",
}
_WITH_RESTORATION: Final[Mapping[str, Callable[[RandomStream], str]]] = dict.fromkeys(
    ("advertise", "restore"), lambda _: ""
)
"""The keys of each verb, beside its right and office."""

_ENDED_BY: Final = {
    "freeze": ("unfreeze", ""),
    "oppose": ("decide", "upheld: no"),
    "challenge": ("decide", "upheld: yes"),
    "pledge": ("discharge", "by: cat"),
    "seize": ("discharge", "by: cat"),
    "insolvency": ("discharge", "by: cat"),
    "license": ("end-licence", "licensee: ben"),
}
"""The act that may follow each of these at the same office."""

FOR_VALUE_CHAINS: Final = {"west": ("DE",), "east": ("CH", "IN")}
"""Further offices, which keep the kinds of right in `_VALUE_CHAINS`."""

_VALUE_CHAINS: Final = (
    ("DE", "CH", "patent, fees: played", ("pay", "for: annual-fee")),
    ("DE", "CH", "design, confidential: {to: [DE], text: x, release: 30 months}", ("pay", "for: extension-fee")),
    ("DE", "CH", _MARK, ("deposit", "by: ann, kind: proof-of-use, text: x")),
    ("CH", "DE", "work", ("death", "day: 1957-05-01")),
    ("DE", "CH", "secret", ("deposit", "by: ann, kind: secret, text: x, release: 1 year")),
    ("CH", "DE", "variety", ("grant", "")),
    ("IN", "DE", "gi", ("renew", "")),
)
"""The office of a right, one on the other ledger, its kind, and an act that is typical of it."""


class Story:
    """`offices` are those that act, by ledger; `neighbours` are the ledgers that a link leads to from each."""

    def __init__(
        self,
        chance: RandomStream,
        offices: Mapping[str, Sequence[str]],
        neighbours: Mapping[str, Sequence[str]],
        *,
        shares_records: bool,
        restores: bool = False,
    ) -> None:
        self._chance, self._offices, self._neighbours = chance, offices, neighbours
        self._shares_records, self._restores = shares_records, restores
        self._keys = {**_OF_ANY_EDITION, **(_WITH_SHARED_RECORDS if shares_records else {})}
        self._keys |= _WITH_RESTORATION if restores else {}
        self._ledger_of = {office: ledger for ledger, seated in offices.items() for office in seated}
        self.steps: list[str] = []
        self.crossings: list[str] = []
        """The ids of the steps that cross a link."""
        self.has_holdings = False

    def draw(self, home: str, first: str, abroad: str, *, must_move: bool = False) -> None:
        """A right of `home`, filed when `first` says. The step `out` takes it to `abroad`; then anything happens."""
        chance, number = self._chance, len(self.steps)
        right, kind = f"right-{number}", chance.choose((_MARK, _MARK, _MARK, "design", "patent"))
        home = _FOR_PATENTS.get(home, home) if kind == "patent" else home
        if self._shares_records and not number and first.startswith("at:") and chance.happens(1, 8):
            right, home, self.has_holdings = "EM-7", "EM", True
        else:
            kind += f", documents: [{_LONG_TEXTS}]" * (self._shares_records and chance.happens(1, 10))
            first = f"after: {self._add(first, 'register', right, home, f'owner: ann, kind: {kind}')}"
        parts, name = [home, abroad], f"out-{number}" if number else "out"
        holder = abroad if must_move or chance.happens(1, 3) else home
        self._cross(first, right, home, abroad, is_move=holder == abroad, name=name)
        reach = [home] if holder == abroad else parts.copy()
        # Few verbs in each story, so that their acts meet (swarm testing).
        verbs = ("assign", "license", "move", "extend", *chance.sample(tuple(self._keys), 3), "assign", "move")
        for due_ms in sorted(chance.between(*_DUE_MS) for _ in range(chance.between(3, 10))):
            when, verb = self.moment() if chance.happens(1, 2) else f"at: {due_ms} ms", chance.choose(verbs)
            office = holder if verb in {"assign", "move"} and chance.happens(2, 3) else chance.choose(parts)
            if verb in {"move", "extend"}:
                office = home if verb == "extend" and chance.happens(1, 2) else office
                ledgers = (*self._neighbours[self._ledger_of[office]], *[self._ledger_of[office]] * (verb == "extend"))
                to = chance.choose([one for one in self._offices[chance.choose(ledgers)] if one != office])
                self._cross(when, right, office, to, is_move=verb == "move")
                parts.append(to)
                reach += [to] * (verb == "extend")
                holder = to if verb == "move" and self._ledger_of[office] == self._ledger_of[holder] else holder
            elif verb == "restore":
                self._restore(due_ms, right, office, chance.choose(("5 years 7 months", "10 years 7 months")))
            else:
                self._act(when, verb, right, office, chance.choose(reach))
            if chance.happens(1, 12):
                self.steps.append(f"at: {due_ms} ms, jump: {chance.choose(('1 month', '4 months', '6 years'))}")

    def draw_value_chain(self, *, shares_deposits: bool) -> None:
        """A right of any kind with fees, a royalty and deposits, while the calendar jumps."""
        self._ledger_of |= {office: ledger for ledger, seated in FOR_VALUE_CHAINS.items() for office in seated}
        chance, right = self._chance, f"right-{len(self.steps)}"
        home, abroad, kind, typical = chance.choose(_VALUE_CHAINS)
        filed = self._add("at: 2 s", "register", right, home, f"owner: ann, kind: {kind}")
        self._cross(f"after: {filed}", right, home, abroad, is_move=False)
        for due_ms in sorted(chance.between(*_DUE_MS) for _ in range(chance.between(3, 7))):
            when = self.moment() if chance.happens(1, 4) else f"at: {due_ms} ms"
            office, verb = chance.choose((home, abroad)), chance.choose(("typical", "license", "deposit", "assign"))
            if verb == "typical":
                self._add(when, typical[0], right, office, typical[1])
            elif verb == "license":
                terms = f"from: ann, to: cat, territory: [{office}], royalty: {{amount: 1000 USD, every: 3 months}}"
                self._add(
                    f"after: {self._add(when, verb, right, office, terms)}",
                    "pay",
                    right,
                    office,
                    "by: cat, for: royalty",
                )
            elif verb == "deposit":
                readers = [
                    one
                    for one, ledger in self._ledger_of.items()
                    if shares_deposits or ledger == self._ledger_of[office]
                ]
                self._deposit(when, right, office, readers)
            else:
                self._add(when, verb, right, office, _pair(chance))
            if chance.happens(1, 3):
                self.steps.append(f"at: {due_ms} ms, jump: {chance.choose(('4 months', '13 months', '25 months'))}")
            if self._restores and chance.happens(1, 4):
                self._restore(due_ms, right, office, "16 months")

    def _restore(self, due_ms: int, right: str, office: str, lapses_in: str) -> None:
        """Ask for restoration, mostly after the right has lapsed."""
        self.steps.append(f"at: {due_ms} ms, jump: {lapses_in}")
        self._add(f"at: {due_ms + self._chance.below(2_000)} ms", "restore", right, office, "")

    def _deposit(self, when: str, right: str, office: str, readers: Sequence[str]) -> None:
        """A deposit with or without a right, and some steps on it."""
        chance, name = self._chance, f"deposit-{len(self.steps)}"
        code = _maybe(chance, "code: A1")
        keys = chance.choose(("", f", right: {right}", f", right: {right}, kind: priority-document")) + code
        keys += (
            _maybe(chance, f"to: [{chance.choose(readers)}]")
            + _maybe(chance, "release: 1 year")
            + _maybe(chance, "erase_after: 2 years")
        )
        self.steps.append(f"id: {name}, {when}, deposit: {{at_office: {office}, by: ann, text: x{keys}}}")
        for _ in range(chance.between(1, 4)):
            reader, altered = chance.choose([one for one in readers if one != office]), _maybe(chance, "altered: yes")
            verb, keys = chance.choose(
                (
                    ("disclose", f"{office}, to: [{reader}]{code}{altered}"),
                    ("prove", reader + altered),
                    ("publish", office + _maybe(chance, "by: ann")),
                    ("erase", office),
                )
            )
            after = f"after: {name}, " * chance.happens(1, 3)
            self.steps.append(f"{after}{verb}: {{contents_of: {name}, at_office: {keys}}}")

    def moment(self) -> str:
        """A moment of one of the last crossings."""
        return f"after: {self._chance.choose(self.crossings[-2:])}, reaches: {self._chance.choose(MOMENTS)}"

    def _cross(self, when: str, right: str, office: str, to: str, *, is_move: bool, name: str = "") -> None:
        verb, keys = ("move", f"to_office: {to}") if is_move else ("extend", f"to: [{to}]")
        name = self._add(when, verb, right, office, keys, name)
        self.crossings += [name] * (self._ledger_of[office] != self._ledger_of[to])

    def _act(self, when: str, verb: str, right: str, office: str, territory: str) -> None:
        chance = self._chance
        keys = self._keys[verb](chance) + f", territory: [{territory}]" * (verb == "license")
        name = self._add(when, verb, right, office, keys)
        if verb == "license" and self._ledger_of[territory] in self._neighbours[self._ledger_of[office]]:
            self.crossings.append(f"show-{name}")
            self.steps.append(f"id: show-{name}, recognise: {{entry_of: {name}, at_office: {territory}}}")
        if verb == "assign" and chance.happens(1, 3):
            self._add(f"after: {name}" + ", reaches: known" * self._shares_records, "record", right, territory, "")
        if verb in _ENDED_BY and (self._shares_records or verb in {"freeze", "oppose"}) and chance.happens(1, 2):
            verb, keys = _ENDED_BY[verb]
            self._add(f"after: {name}", verb, right, office, keys)

    def _add(self, when: str, verb: str, right: str, office: str, keys: str, name: str = "") -> str:
        name = name or f"{verb}-{len(self.steps)}"
        self.steps.append(f"id: {name}, {when}, {verb}: {{right: {right}, at_office: {office}{keys and ', '}{keys}}}")
        return name
