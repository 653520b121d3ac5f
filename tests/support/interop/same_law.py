"""Does the law stay the same when the offices are split over ledgers?

A drawn story is played on two or three ledgers, and its twin on one. There, `recognise` is the same licence at that
office, and a move is a sale by a stranger at the receiving office: it changes nothing, and gets as far as `not-owner`
exactly if a title could pass there.

With pauses, each step must have the same outcome and line, and each register the same states, owners and items.
Without pauses and with faulty relayers, all copies must end alike, and the first other outcome must be reported as
crossed, with the outcome of the twin. If the crossed entry was refused, the twin leaves it out and the search goes on.

The twin leaves out what `LEGITIMATE` names.
"""

import random
from collections import Counter
from unittest import mock

from ipchain.analysis.checkers.verdict import Finding
from ipchain.api.play import asked_of
from ipchain.foundation.trace import (
    ContentsTried,
    DepositShown,
    DutyShown,
    ItemsShown,
    LifeShown,
    RecordShown,
    RegisterShown,
)
from ipchain.report.answers.steps import describe_step
from ipchain.simulator.facts.run_facts import RunFacts
from ipchain.simulator.runner import run

OFFICES = {"EM": {}, "EE": {}, "RU": {}, "QP": {"name": "Court", "near": "RU", "role": "court"}, "CH": {}, "JP": {}}
LAYOUTS = (
    ({"a": ["EM", "EE"], "b": ["RU", "QP", "CH", "JP"]}, ["ab"]),
    ({"a": ["EM", "EE"], "b": ["RU", "QP"], "c": ["CH", "JP"]}, ["ab", "ac"]),  # b and c are two hops apart
    ({"a": ["EM", "EE"], "b": ["RU", "QP"], "c": ["CH", "JP"]}, ["ab", "ac", "bc"]),
)
FOR_OTHER_KINDS = {"DE": "a", "IN": "b"}
"""Offices that only some stories have, with their ledgers."""
OTHER_KINDS = (
    ("work", "CH", "DE"),
    ("work", "DE", "CH"),
    ("secret", "DE", "CH"),
    ("variety", "CH", "DE"),
    ("gi", "IN", "DE"),
)
"""Each with its office, and the one that it is extended to."""
OWNERS = ["ann", "bob", "cem"]
CREDITORS = ["bank", "fund"]
PAUSE_S = 6

LEGITIMATE = {
    "title": "a change of the title on a ledger without it",
    "unknown": "an act on a ledger that never got the right",
    "division": "a dealing that does not name its division, which is only found for it on one ledger",
}


class Story:
    """Steps as (verb, details). The dice assume that every act succeeds, so some are refused."""

    def __init__(self, seed):
        self.dice, self.steps, self.rights = random.Random(seed), [], []
        for name in ("first", "second")[: self.dice.choice((1, 1, 2))]:
            self.register(name)
        verbs = self.dice.choices(list(WEIGHTS), list(WEIGHTS.values()), k=self.dice.randint(3, 9))
        for verb in verbs:
            self.draw(verb, self.dice.choice(self.rights))
        self.play_duties(random.Random(f"duties {seed}"))
        self.play_deposits(random.Random(f"deposits {seed}"))
        self.play_other_kind(random.Random(f"kinds {seed}"))
        self.play_late_acts(random.Random(f"late {seed}"))
        if seed % 4 == 0:
            self.steps.append(("jump", "60 years"))  # so that the terms show

    def play_duties(self, dice):
        """With dice of their own: some filings play their fees, some licences have a royalty, and both are paid."""
        payments, recognised = [], {act["to"] for verb, act in self.steps if verb == "recognise"}
        for verb, act in self.steps:
            if verb == "register" and dice.random() < 0.3:
                act["fees"] = "played"
                reach = next(one["reach"] for one in self.rights if one["name"] == act["right"])
                duty = "annual-fee" if act["kind"] == "patent" else "renewal-fee"
                payments.append({"right": act["right"], "at_office": dice.choice(reach), "for": duty})
            elif verb == "license" and act["to"] not in recognised and dice.random() < 0.3:
                act["royalty"] = {"amount": "1000 USD", "every": "3 months"}
                payments.append(
                    {"right": act["right"], "at_office": act["at_office"], "by": act["to"], "for": "royalty"}
                )
        for payment in payments[:2]:
            self.steps += [("jump", dice.choice(("5 months", "38 months", "122 months"))), ("pay", payment)]

    def play_deposits(self, dice):
        """With dice of their own: a text is deposited, then handed to any office, proved, published or erased."""
        if dice.random() < 0.6:
            return
        right, source = dice.choice(self.rights), f"s{len(self.steps)}"
        office, kind = dice.choice(right["reach"]), dice.choice(("", "document", "priority-document", "proof-of-use"))
        others, code = [one for one in OFFICES if one != office], dice.choice(({}, {"code": "A1"}))
        text = {"at_office": office, "by": right["owners"][-1], "text": "x", "release": "1 year", **code}
        text |= dice.choice(({}, {"to": dice.sample(others, 2)}, {"erase_after": "18 months"}))
        self.steps.append(("deposit", text | ({"right": right["name"], "kind": kind} if kind else {})))
        for verb in dice.choices(("disclose", "disclose", "prove", "publish", "erase", "jump"), k=4):
            act = {"contents_of": source, "at_office": dice.choice(others) if verb == "prove" else office}
            act |= {"to": [dice.choice(others)], **code} if verb == "disclose" else {}
            self.steps.append((verb, "2 years" if verb == "jump" else act))

    def play_other_kind(self, dice):
        """With dice of their own: a work, secret, variety or indication is extended, licensed, sold and ended."""
        if dice.random() < 0.75:
            return
        kind, home, abroad = dice.choice(OTHER_KINDS)
        own = {"right": "other", "at_office": home}
        self.steps += [("register", own | {"kind": kind, "owner": "ann"}), ("extend", own | {"to": [abroad]})]
        for verb in dice.sample(("assign", "license", "death", "deposit", "grant", "renew", "surrender", "jump"), 4):
            office = home if verb == "assign" else dice.choice((home, abroad))
            keys = {
                "assign": {"from": "ann", "to": "bob"},
                "license": {"from": "ann", "to": "stranger", "territory": [office]},
                "death": {"day": "1960-05-01"},
                "deposit": {"by": "ann", "text": "x", "release": "1 year"},
            }
            self.steps.append(
                (verb, "26 years" if verb == "jump" else own | {"at_office": office} | keys.get(verb, {}))
            )

    def play_late_acts(self, dice):
        """With dice of their own: an office advertises a right, or restores it after some time."""
        if dice.random() < 0.8:
            return
        right = dice.choice(self.rights)
        act = {"right": right["name"], "at_office": dice.choice(right["reach"])}
        self.steps += dice.choice(([("advertise", act)], [("jump", "129 months"), ("restore", act)]))

    def register(self, name):
        dice = self.dice
        kind = dice.choice(("trade-mark", "trade-mark", "trade-mark", "patent", "design"))
        home, owner = "EE" if kind == "patent" else dice.choice(("EM", "EE")), dice.choice(OWNERS)
        mark = (
            {"words": "NOVA", "nice_classes": dice.choice(([9, 25], [9, 25], [25, 30]))} if kind == "trade-mark" else {}
        )
        abroad = dice.sample(["RU", "CH", "JP"], dice.randint(1, 3))
        claim = {"priority_of": "first"} if self.rights and dice.random() < 0.3 else {}
        self.steps.append(
            ("register", {"right": name, "kind": kind, "at_office": home, "owner": owner, **mark, **claim})
        )
        self.steps.append(("extend", {"right": name, "at_office": home, "to": abroad}))
        facts = {"name": name, "reach": [home, *abroad], "owners": [owner], "title": home, "licensees": []}
        self.rights.append({**facts, "classes": mark.get("nice_classes", []), "last": {}})

    def draw(self, verb, right):
        dice = self.dice
        office = right["last"].get(FOLLOWS.get(verb)) if dice.random() < 0.8 else None
        act = {"right": right["name"], "at_office": office or dice.choice(right["reach"])}
        owner = dice.choice(right["owners"][-1:] * 3 + right["owners"][-2:])
        act.update(getattr(self, verb.replace("-", "_"), lambda *_: {})(right, owner))
        right["last"][verb] = act["at_office"]
        self.steps.append(("jump", act["by"]) if verb == "jump" else (STEP_OF.get(verb, verb), act))
        if verb == "license" and act["territory"][0] != act["at_office"] and dice.random() < 0.5:
            self.steps.append(
                ("recognise", {**act, "at_office": act["territory"][0], "territory": act["territory"][:1]})
            )
        if verb in ANSWERS and dice.random() < 0.5:
            self.draw(dice.choice(ANSWERS[verb]), right)

    def sometimes(self, chance, **details):
        return details if all(details.values()) and self.dice.random() < chance else {}

    def some_goods(self, right):
        return self.sometimes(0.2, part_of=right["classes"][:1])

    def consent(self):
        return self.sometimes(0.15, consent=[self.dice.choice(CREDITORS)])

    def others(self, right):
        return [one for one in ("RU", "CH", "JP", "EE") if one not in right["reach"]]

    def jump(self, *_):
        return {
            "by": self.dice.choice(("20 days", "5 months", "5 months", "2 years", "6 years", "10 years", "21 years"))
        }

    def extend(self, right, _):
        to = self.dice.choice(self.others(right) or right["reach"][1:])
        right["reach"] = list(dict.fromkeys([*right["reach"], to]))
        return {"at_office": right["reach"][0], "to": [to]}

    def move(self, right, _):
        act = {"at_office": right["title"], "to_office": self.dice.choice(right["reach"] * 3 + self.others(right))}
        right["title"] = act["to_office"]
        return act

    def assign(self, right, owner):
        dice = self.dice
        right["owners"].append(dice.choice([one for one in OWNERS if one != owner]))
        act = {
            "at_office": dice.choice([right["title"]] * 6 + right["reach"]),
            "from": owner,
            "to": right["owners"][-1],
        }
        how = dice.choice([{}] * 6 + [{"share": "1/2"}, {"territory": [act["at_office"]]}])
        return act | how | self.some_goods(right) | self.consent()

    def license(self, right, owner):
        dice = self.dice
        act = {"from": dice.choice([owner] * 3 + right["licensees"][-1:] * 2), "to": f"user-{len(self.steps)}"}
        act.update(territory=dice.sample(right["reach"], dice.randint(1, 2)))
        act.update(exclusive=dice.random() < 0.5, sublicence=dice.random() < 0.6)
        right["licensees"].append(act["to"])
        return act | dice.choice(({}, {}, {"term": "1 year"}, {"term": "25 years"})) | self.consent()

    def end_licence(self, right, _):
        return {"licensee": self.dice.choice(right["licensees"][-2:] or ["stranger"])}

    def freeze(self, right, _):
        return {"at_office": "QP"} if "RU" in right["reach"] and self.dice.random() < 0.5 else {}

    def surrender(self, right, owner):
        return {"by": owner} | self.some_goods(right)

    def oppose(self, right, _):
        return {"by": "stranger"} | self.some_goods(right)

    def challenge(self, right, _):
        return {"by": "stranger", "ground": self.dice.choice(("non-use", "invalidity", "title"))} | self.some_goods(
            right
        )

    def decide(self, *_):
        return {"upheld": self.dice.random() < 0.5}

    def refuse(self, right, _):
        return self.some_goods(right)

    def use(self, right, owner):
        return {"by": self.dice.choice([owner, *right["licensees"][-1:]])}

    def pledge(self, _, owner):
        return {"from": owner, "to": self.dice.choice(CREDITORS)}

    def seize(self, *_):
        return {"by": self.dice.choice(CREDITORS)}

    def discharge(self, right, _):
        pledges = [act["to"] for verb, act in self.steps if verb == "pledge" and act["right"] == right["name"]]
        return {"by": self.dice.choice(pledges[-1:] or CREDITORS)}

    def insolvency(self, _, owner):
        return {"of": owner, "administrator": self.dice.choice(CREDITORS)}

    def hand_over(self, _, owner):
        return {"goods": "batch", "to": self.dice.choice(CREDITORS), "from": self.dice.choice([owner, *CREDITORS])}


WEIGHTS = {
    "assign": 7, "license": 7, "move": 4, "jump": 4, "extend": 2, "record": 2, "freeze": 2, "surrender": 2, "renew": 2,
    "decide": 2, "challenge": 2, "pledge": 2, "seize": 2, "grant": 1, "refuse": 1, "use": 1, "correct": 1,
    "hand-over": 1, "unfreeze": 1, "discharge": 1, "end-licence": 1, "oppose": 1, "insolvency": 1,
}  # fmt: skip
"""Every story also has `register`, and its extensions get an `answer`. The methods `play_...` add theirs."""

STEP_OF = {"hand-over": "certify", "hand-out": "disclose"}
ANSWERS = {
    "challenge": ["decide"], "oppose": ["decide"], "assign": ["record", "license"], "freeze": ["assign", "unfreeze"],
    "pledge": ["assign", "discharge"], "seize": ["assign"], "unfreeze": ["assign"], "license": ["end-licence", "use"],
}  # fmt: skip
"""What often comes next."""
FOLLOWS = {"decide": "challenge", "unfreeze": "freeze", "discharge": "pledge", "end-licence": "license"}
"""An act is mostly drawn at the office of the last such act."""


def other_offices(story):
    return FOR_OTHER_KINDS if any(verb == "register" and act["right"] == "other" for verb, act in story) else {}


def play(story, steps, pause_s, seed, **more):
    """The facts of one run. Without a pause, each step follows when the one before is decided."""
    parties = [*OWNERS, *CREDITORS, "stranger", "nobody", *(act["to"] for verb, act in story if verb == "license")]
    timed = [{"id": name, verb: act, **({"at": f"{1 + pause_s * n} s"} if pause_s or not n else {})}
             for n, (name, verb, act) in enumerate(steps)]  # fmt: skip
    offices = OFFICES | {one: {} for one in other_offices(story)}
    file = {
        "offices": offices, "parties": {one: {"name": one, "home": "EM"} for one in parties}, "steps": timed,
        "consensus": {"model": "hub", "block_interval": "50 ms"}, "duration": f"{2 + pause_s * len(steps)} s",
        "seed": seed, **more,
    }  # fmt: skip
    return RunFacts(run(asked_of(file).value, measured=False, keep_messages=False))


def split(story, seat, links):
    """The steps for these ledgers. A move or a recognition needs a link."""
    for number, (verb, act) in enumerate(story):
        if verb == "recognise":
            is_linked = "".join(sorted(seat[one["at_office"]] for one in (act, story[number - 1][1]))) in links
            shown = {"entry_of": f"s{number - 1}", "at_office": act["at_office"]}
            yield (f"s{number}", verb, shown) if is_linked else (f"s{number}", "license", act)
        elif verb != "move" or "".join(sorted((seat[act["at_office"]], seat[act["to_office"]]))) in links:
            yield f"s{number}", verb, act


def outcome(facts, step):
    result = facts.requests.step_results[step]
    return (not result.by_office and result.reason) or result.outcome or "undecided"


def twin(story, steps, got, seat, legitimate):
    """The same steps for one ledger."""
    title, origin, buyers_of_divisions = {}, {}, set()
    for name, verb, act in steps:
        came_of_it, right = outcome(got, name), act.get("right") if verb != "jump" else None
        ledger = seat[act["at_office"]] if right else None
        if came_of_it == "title-elsewhere" and verb in {"assign", "move", "decide"} and ledger != title[right]:
            legitimate[LEGITIMATE["title"]] += 1
        elif came_of_it in {"not-owner", "no-part-here"} and (right, act.get("from")) in buyers_of_divisions:
            # Once a right has crossed a link, a dealing reaches only the division that it names (the manual's
            # reference/dealings.md). The stories name the undivided right, which this buyer does not own there.
            legitimate[LEGITIMATE["division"]] += 1
        elif verb == "recognise":
            if got.requests.get_step_outcome(act["entry_of"]) == "committed":
                yield name, "license", story[int(name[1:])][1]
        elif verb == "move":
            title[right] = seat[act["to_office"]] if came_of_it == "committed" else title[right]
            yield from move_on_one_ledger(got, name, act, origin[right])
        else:
            if verb == "register":
                title[right], origin[right] = ledger, act["at_office"]
            if verb == "assign" and came_of_it == "committed" and act.keys() & {"part_of", "territory"}:
                buyers_of_divisions.add((right, act["to"]))
            yield name, verb, act


def move_on_one_ledger(got, name, act, origin):
    """To an office without a part it is an extension too. An office without a part has no title to send."""
    office, right = act["to_office"], act["right"]
    if outcome(got, name) in {"no-part-here", "unknown-right"}:
        return
    taken = next((one for one in got.requests.packet_journeys if one.step_id == name and one.received_at), None)
    had_part = any(
        one.after.find_part(office, one.day)
        for one in got.law.state.changes[right]
        if taken and got.requests.entries[one.entry.entry][0] < taken.received_at
    )
    if taken and not had_part and taken.reason != "frozen":
        yield f"{name}-part", "extend", {"right": right, "at_office": origin, "to": [office]}
    yield name, "assign", {"right": right, "at_office": office, "from": "nobody", "to": OWNERS[0]}


def first_difference(steps, got, wanted, legitimate):
    """The first step with another outcome, and that of the twin. The rest may follow from it."""
    for name, verb, _ in steps:
        if name in wanted.steps:
            one, several = outcome(wanted, name), outcome(got, name)
            if (one, several) == ("no-part-here", "unknown-right"):
                legitimate[LEGITIMATE["unknown"]] += 1
            elif (one == "not-owner") != (several == "committed") if verb == "move" else one != several:
                return name, "committed" if (verb, one) == ("move", "not-owner") else one
    return None


def registers(facts):
    """What each office's own copy shows of its register at the end, divisions included."""
    shown = {}
    for part in facts.ledgers.values() or (facts,):
        for _, one in part.events.select(LifeShown):
            shown["states", one.right, one.office] = one.stays
        for _, one in part.events.select(DepositShown):
            shown["deposit", one.act, one.office] = one
        for _, one in part.events.select(ContentsTried):
            if one.came_of_it == "read":
                shown["contents", one.act, one.office] = "held"
        for _, one in part.events.select(DutyShown):
            shown["duty", one.right, one.office, one.duty, one.reference] = one
        for _, one in part.events.select(RegisterShown):
            if one.office in dict(one.statuses):
                shown["owners and licensees", one.right, one.office] = sorted(one.owners), sorted(one.licensees)
        for _, one in part.events.select(ItemsShown):
            for field in ("classes", "owners_in_law", "challenges", "interests", "uses", "rival_deals"):
                if rows := [row for row in getattr(one, field) if row[0] == one.office]:
                    shown[field, one.right, one.office] = rows
    for name, right in facts.law.state.rights.items():
        for part in right.list_parts_on(facts.end_date) if "/" in name else ():
            shown["division", name, part.office] = part.status_history, right.nice_classes, right.title.list_owners()
    return shown


def broken(facts):
    """The guarantees that do not hold, and rights that the report could not read."""
    found = [
        f"broken: {one.id}: {one.observed}" for one in facts.result.verdicts if one.finding is Finding.DOES_NOT_HOLD
    ]
    return found if facts.law.state.is_known else [*found, "unread: the replay judged an entry otherwise"]


def played_apart(seed, pause_s):
    story, (ledgers, links) = Story(seed).steps, LAYOUTS[seed % len(LAYOUTS)]
    seat = {office: name for name, offices in ledgers.items() for office in offices} | other_offices(story)
    steps = list(split(story, seat, links))
    more = {
        "ledgers": {name: {"offices": [one for one in seat if seat[one] == name]} for name in ledgers},
        "links": [{"id": link, "between": list(link), "relayers": 1} for link in links],
    }
    if not pause_s:
        more |= {"faults": relay_faults(random.Random(-seed), links), "duration": f"{50 + 3 * len(steps)} s"}
    return story, steps, seat, play(story, steps, pause_s, seed, **more)


def relay_faults(dice, links):
    faults = []
    for link in dice.sample(links, dice.randint(1, len(links))):
        what = dice.choice(("silent", "silent", "slow", "repeating", "forging"))
        relay = {"link": link, "what": what, **({"delay": f"{dice.randint(1, 6)} s"} if what == "slow" else {})}
        faults.append({"at": f"{dice.randint(20, 80) * 100} ms", "for": f"{dice.randint(3, 15)} s", "relay": relay})
    return faults


def describe_in_twin(facts, name, verb):
    """Return a step's line. The twin of a recognition is a further request, whose line would omit the effects."""
    if verb != "recognise":
        return str(describe_step(facts, facts.steps[name])[0])
    with mock.patch.object(facts.law, "is_further_request", return_value=False):
        return str(describe_step(facts, facts.steps[name])[0])


def with_pauses(seed, seen=None):
    """What differs. `seen` counts legitimate differences, and the acts that took effect on a shared right."""
    seen = Counter() if seen is None else seen
    story, steps, seat, got = played_apart(seed, PAUSE_S)
    wanted = play(story, list(twin(story, steps, got, seat, seen)), 1, seed)
    seen.update({f"entered: {entry.verb}" for _, entry in got.requests.entries.values() if entry.outcome != "refused"})
    if found := first_difference(steps, got, wanted, seen):
        return [f"step: {found[0]} is {outcome(got, found[0])}, not {found[1]}"]
    faults = [*broken(got), *broken(wanted), *(f"crossed: {one}" for one in got.law.crossed_steps.values())]
    # A recognised licence has the effect of its recognition, whose line is compared.
    recognised = {act["entry_of"] for _, verb, act in steps if verb == "recognise"}
    for name, verb, _ in steps:
        if name in recognised:
            continue
        if name in wanted.steps and verb != "move" and outcome(got, name) == outcome(wanted, name):
            several, one = str(describe_step(got, got.steps[name])[0]), describe_in_twin(wanted, name, verb)
            faults += [f"line: {name} {several!r}, not {one!r}"] if several != one else []
    several, one = registers(got), registers(wanted)
    differing = (key for key in sorted({*one, *several}) if one.get(key) != several.get(key))
    return [*faults, *(f"end: {key} {several.get(key)}, not {one.get(key)}" for key in differing)]


def without_pauses(seed, seen=None):
    """What is wrong. `seen` counts the stories with crossed entries too."""
    seen = Counter() if seen is None else seen
    story, steps, seat, got = played_apart(seed, 0)
    faults, copies = broken(got), {}
    for _, one in got.events.select(RecordShown):
        if copies.setdefault(one.right, one.rows) != one.rows:
            faults.append(f"copies: {one.ledger} has {set(one.rows) ^ set(copies[one.right])} of {one.right}")
    seen["with a crossed entry"] += bool(got.law.crossed_steps)
    left_out, on_one = set(), list(twin(story, steps, got, seat, seen))
    while True:
        for name in royalties_of(left_out, on_one):
            left_out.add(name)
            faults += (
                []
                if got.requests.get_step_outcome(name) == "refused"
                else [f"royalty: {name} is paid without its licence"]
            )
        wanted = play(story, [step for step in on_one if step[0].removesuffix("-part") not in left_out], 1, seed)
        name, due = first_difference(steps, got, wanted, Counter()) or (None, None)
        reported = next((one for one in got.law.crossed_steps.values() if one.reference not in left_out), None)
        if name is None and reported is None:
            return faults
        told = reported and (reported.reference_outcome.reason or reported.reference_outcome.status)
        if reported and reported.reference_outcome.owners:
            # Both entered a sale, and only one split a part off. What follows may differ for that.
            is_true = wanted.requests.by_id[reported.reference].entry.owners == reported.reference_outcome.owners
            is_first = name is None or got.requests.step_results[name].decided_us > reported.at
            return faults if is_true and is_first else [*faults, f"crossed: {name} differs; reported {reported}"]
        if reported and reported.reference != name and is_another_refusal(got, reported):
            left_out.add(reported.reference)
        elif reported is None or reported.reference != name or not is_told_alike(got.steps[name].verb, told, due):
            return [*faults, f"crossed: {name} is {name and outcome(got, name)}, not {due}; reported {reported}"]
        elif got.requests.get_step_outcome(name) != "refused":
            return faults
        else:
            left_out.add(name)


def royalties_of(left_out, steps):
    """The payments on licences that are left out. A scenario cannot have them without the licence."""
    licensees = {act["to"] for name, verb, act in steps if verb == "license" and name in left_out}
    return [name for name, verb, act in steps if verb == "pay" and act.get("by") in licensees and name not in left_out]


def is_another_refusal(got, reported):
    """The twin of a move says only whether it passes."""
    return got.steps[reported.reference].verb == "move" and reported.outcome.status == reported.reference_outcome.status


def is_told_alike(verb, told, due):
    if verb == "move":
        return (told == "committed") == (due == "committed")
    return told == due or (told == "committed" and due in {"accepted", "partly", "issued"})
