"""Draws stories of one right under the newest law: partial assignments, licences, challenges and Madrid designations.

Each story asks every legal question that it has a subject for. Its expectations are false on purpose, so that their
verdicts print what the offices hold. The dice assume that every act succeeds, so some are refused.
"""

import random
from dataclasses import dataclass, field
from datetime import date, timedelta

ROOT = "nova"
HOMES = ("DE", "EM", "GB", "CH")
ABROAD = ("JP", "US", "RU", "CN", "AU", "CA")
OWNERS = ("ann", "bob", "cem", "dan")
JUMP_DAYS = (20, 100, 100, 400, 400, 1000, 1000, 1900, 3660)
VERB_WEIGHTS = {
    "assign": 3, "assign_goods": 2, "assign_territory": 3, "assign_share": 1, "assign_twice": 1, "license": 5,
    "sublicense": 1, "end_licence": 1, "pledge": 1, "record": 1, "challenge": 3, "attack_basic_mark": 2, "surrender": 1,
    "renew": 1, "extend": 1, "jump": 6,
}  # fmt: skip
DEALINGS = ("assign", "license", "pledge", "extend")
PAUSE_S = 2
LINKED_PAUSE_S = 4
NOBODY = "nobody"


@dataclass
class Holding:
    """What the dice believe of the right or of one division."""

    name: str
    owner: str
    offices: list[str]
    classes: list[int]
    licensees: list[tuple[str, str]] = field(default_factory=list)
    division_count: int = 0


class DealingStory:
    """The steps of one seed. Every eighth story has its last office on a second, linked ledger."""

    def __init__(self, seed):
        self.dice = dice = random.Random(f"dealings {seed}")
        self.is_linked = seed % 8 == 0
        self.is_mark = dice.random() < 0.85
        self.today = self.start = date(2026, 1, 1) + timedelta(days=dice.randrange(365))
        self.home = dice.choice(HOMES) if self.is_mark else "DE"
        self.abroad = dice.sample(ABROAD, 2)
        self.offices = [self.home, *(["IB"] if self.is_mark else []), *self.abroad]
        self.steps = []

        classes = [9, 25, 35] if self.is_mark else []
        self.holdings = [Holding(ROOT, OWNERS[0], [self.home, *self.abroad], classes)]
        self._file(self.holdings[0])
        verbs = dice.choices(list(VERB_WEIGHTS), list(VERB_WEIGHTS.values()), k=dice.randint(3, 7))
        if dice.random() < 0.3:  # by chance alone, a basic mark would seldom fall after a designation was sold
            verbs[:2] = ["assign_territory", "attack_basic_mark"]
        for verb in verbs:
            getattr(self, f"_{verb}")(dice.choice(self.holdings))
        if dice.random() < 0.6:
            self._jump(None)

    def _add(self, verb, holding, office, **details):
        self.steps.append((verb, {"right": holding.name, "at_office": office, **details}))

    def _choose_register(self, holding):
        return self.dice.choice([*holding.offices, *(["IB"] if self.is_mark else [])])

    def _choose_goods(self, holding, probability):
        is_partial = holding.classes[1:] and self.dice.random() < probability
        return {"part_of": [self.dice.choice(holding.classes)]} if is_partial else {}

    def _choose_assignee(self, holding):
        return self.dice.choice([party for party in OWNERS if party != holding.owner])

    def _file(self, holding):
        details = {"kind": "trade-mark", "words": "NOVA", "nice_classes": [*holding.classes]}
        if not self.is_mark:
            details = {"kind": "patent"}
        self._add("register", holding, self.home, owner=holding.owner, **details)
        if self.dice.random() < 0.4:
            self._jump(None, (20, 100, 200))

        route = {"route": "direct"} if self.is_mark and self.dice.random() < 0.15 else {}
        designated = self.abroad if route else self.offices[1:]
        self._add("extend", holding, self.home, to=[*designated], **route)
        if not self.is_mark:
            for office in self.dice.sample(holding.offices, 2):
                self._add("decide", holding, office, upheld=False)
        if self.dice.random() < 0.6:
            self._jump(None, (100, 400, 600))

    def _jump(self, _holding, lengths=JUMP_DAYS):
        self.today += timedelta(days=self.dice.choice(lengths))
        self.steps.append(("jump", str(self.today)))

    def _extend(self, holding):
        self._add("extend", holding, holding.offices[0], to=[self.dice.choice(self.abroad)])

    def _assign(self, holding, office=None, **extent):
        assignee = self._choose_assignee(holding)
        self._add("assign", holding, office or self._choose_register(holding), to=assignee, **extent)
        self.steps[-1][1]["from"] = holding.owner
        if not extent:
            holding.owner = assignee
        return assignee

    def _assign_share(self, holding):
        self._assign(holding, share="1/2")

    def _assign_twice(self, holding):
        """The second deal has the older contract."""
        assignor = holding.owner
        signed = str(self.today)
        self._jump(holding, (20, 100))
        self._assign(holding)
        second_deal = len(self.steps)
        self.dice.choice((self._assign, self._license))(Holding(holding.name, assignor, holding.offices, []))
        self.steps[second_deal][1]["signed"] = signed

    def _divide(self, holding, assignee, offices, classes):
        holding.division_count += 1
        name = f"{holding.name}/{holding.division_count + 1}"
        self.holdings.append(Holding(name, assignee, [*offices], [*classes], [*holding.licensees]))

    def _assign_goods(self, holding):
        goods = self._choose_goods(holding, 1)
        assignee = self._assign(holding, **goods)
        if goods:
            self._divide(holding, assignee, holding.offices, goods["part_of"])
            holding.classes.remove(*goods["part_of"])

    def _assign_territory(self, holding):
        if self.is_linked or not holding.offices[1:]:
            self._assign(holding)  # an assignment for some offices needs them all on one ledger
            return
        office = self.dice.choice(holding.offices)
        goods = self._choose_goods(holding, 0.25)
        register = "IB" if self.is_mark and office != self.home else office
        assignee = self._assign(holding, self.dice.choice((register, register, None)), territory=[office], **goods)
        self._divide(holding, assignee, [office], goods.get("part_of", holding.classes))
        if not goods:
            holding.offices.remove(office)

    def _license(self, holding, licensor=None):
        dice = self.dice
        office = self._choose_register(holding)
        licensee = f"user-{len(self.steps)}"
        territory = dice.sample(holding.offices, dice.randint(1, len(holding.offices)))
        terms = {"from": licensor or holding.owner, "to": licensee, "territory": territory, "sublicence": True}
        terms |= {"exclusive": dice.random() < 0.3} | self._choose_goods(holding, 0.3)
        terms |= dice.choice(({}, {"term": "1 year"}, {"term": "5 years"}))
        self._add("license", holding, office, **terms)
        holding.licensees.append((licensee, office))

        is_for_other_ledger = self.is_linked and office != self.abroad[-1] and self.abroad[-1] in territory
        if is_for_other_ledger and dice.random() < 0.7:
            self.steps.append(("recognise", {"entry_of": f"s{len(self.steps) - 1}", "at_office": self.abroad[-1]}))

    def _sublicense(self, holding):
        self._license(holding)
        self._license(holding, holding.licensees[-1][0])

    def _end_licence(self, holding):
        if not holding.licensees:
            self._license(holding)
            self._jump(holding, (20, 100))
        licensee, office = self.dice.choice(holding.licensees)
        self._add("end-licence", holding, office, licensee=licensee)

    def _pledge(self, holding):
        self._add("pledge", holding, self.dice.choice(holding.offices), to="bank", **{"from": holding.owner})

    def _record(self, holding):
        self._add("record", holding, self._choose_register(holding))

    def _renew(self, holding):
        self._add("renew", holding, self._choose_register(holding))

    def _surrender(self, holding):
        goods = self._choose_goods(holding, 0.5)
        self._add("surrender", holding, self._choose_register(holding), by=holding.owner, **goods)

    def _challenge(self, holding, office=None):
        dice = self.dice
        office = office or dice.choice(holding.offices)
        ground = dice.choice(("invalidity", "invalidity", "invalidity", "title"))
        challenge = f"s{len(self.steps)}"
        self._add("challenge", holding, office, by="rival", ground=ground)
        if dice.random() < 0.5:
            self._jump(holding, (20, 100, 400))
        if dice.random() < 0.85:
            is_upheld = dice.random() < 0.85
            goods = self._choose_goods(holding, 0.35) if is_upheld and ground != "title" else {}
            self.steps.append(("decide", {"challenge": challenge, "at_office": office, "upheld": is_upheld, **goods}))

    def _attack_basic_mark(self, _holding):
        self._challenge(next(holding for holding in self.holdings if self.home in holding.offices), self.home)


def _backdate_contracts(story, seed):
    """Let some dealings be signed ten days before the last jump. Separate dice leave the rest of the story as it is."""
    dice = random.Random(f"contracts {seed}")
    days = [str(story.start)]
    for verb, act in story.steps:
        if verb == "jump":
            days.append(act)
        elif verb in {"assign", "license", "pledge"} and days[1:] and dice.random() < 0.4:
            act.setdefault("signed", str(date.fromisoformat(days[-1]) - timedelta(days=10)))


def draw_dealing_story(seed):
    """Return the scenario of a seed, as a mapping."""
    story = DealingStory(seed)
    _backdate_contracts(story, seed)
    pause_s = LINKED_PAUSE_S if story.is_linked else PAUSE_S
    steps = [
        {"id": f"s{number}", "at": f"{1 + pause_s * number} s", verb: act}
        for number, (verb, act) in enumerate(story.steps)
    ]
    dealings = [step for step in steps if step.keys() & DEALINGS]
    licensees = [step["license"]["to"] for step in steps if "license" in step]
    rights = [holding.name for holding in story.holdings]

    scenario = {
        "title": "Do all outputs agree?",
        "seed": seed,
        "calendar": str(story.start),
        "offices": story.offices,
        "parties": {party: {"name": party, "home": "DE"} for party in (*OWNERS, *licensees, "rival", "bank", NOBODY)},
        "consensus": {"model": "hub", "block_interval": "100 ms"}
        | ({} if story.is_linked else {"first_leader": story.home}),
        "duration": f"{2 + pause_s * len(steps)} s",
        "steps": steps,
        "ask": [{kind: ROOT} for kind in ("status", "owner")] + [{"legal_effect": step["id"]} for step in dealings],
    }
    if story.is_linked:
        ledgers = {"west": {"offices": story.offices[:-1]}, "east": {"offices": story.offices[-1:]}}
        return scenario | {"ledgers": ledgers, "links": [{"between": [*ledgers], "relayers": 1}]}
    expectations = [*map(_expect_falsehoods_of_right, rights), *(_expect_false_gaps(story, step) for step in dealings)]
    return scenario | {"expect": expectations, "faults": _draw_faults(story, len(steps))}


def _expect_falsehoods_of_right(right):
    falsehoods = {"owner": NOBODY, "owner_in_law": NOBODY, "licensees": [NOBODY], "classes": [45]}
    return {"at_end": {"right": right, "status": "rejected", "last_day": "2000-01-01", **falsehoods}}


def _expect_false_gaps(story, step):
    gaps = {office: 99_999 for office in story.offices if office != "IB"}
    return {"legal_effect": {"of": step["id"], "gap_days": gaps}}


def _draw_faults(story, step_count):
    """Stop a designated office for good, so that it protects tacitly, or cut it off, so that its copy is stale."""
    office = story.dice.choice(story.abroad)
    roll = story.dice.random()
    if roll < 0.12:
        return [{"at": "0.5 s", "crash": office}]
    if roll < 0.27:
        return [{"at": f"{PAUSE_S * story.dice.randrange(2, step_count)} s", "partition": {"isolate": office}}]
    return []
