"""Random sequences of entries, and the invariants of rights after each.

The checks use only public queries and the life-cycle tables. `play(seed)` raises at the first violation.
"""

from datetime import timedelta
from fractions import Fraction
from itertools import combinations

from ipchain.foundation.random_streams import RandomStream
from ipchain.rights.actions import (
    VERBS,
    Answer,
    Correct,
    Decide,
    Extend,
    Freeze,
    Oppose,
    Record,
    Renew,
    Surrender,
    Unfreeze,
)
from ipchain.rights.life_cycles.lifecycle import DATE_DRIVEN_EVENTS, Event, State
from ipchain.rights.office_law.law import LIFE_CYCLE_TABLES, build_office_law
from ipchain.rights.office_law.legal_profile import OppositionMode, Term
from tests.support.rights.rights_harness import RightsHarness, filing, licence, profile, sale

OFFICES = ("EM", "CH", "RU", "AU")
PARTIES = ("aurora", "borealis", "carpathia", "daintree")
KINDS = ("trade-mark", "trade-mark", "trade-mark", "patent", "design")
ENTRIES = 220
HAPPENINGS = {
    "extend": (Event.EXTEND,),
    "assign": (Event.ASSIGN,),
    "record": (Event.ASSIGN,),
    "license": (Event.LICENSE,),
    "renew": (Event.RENEW,),
    "surrender": (Event.SURRENDER,),
    "oppose": (Event.OPPOSE,),
    "decide": (Event.DECIDE_FOR, Event.DECIDE_AGAINST, Event.DISMISS),
    "correct": (Event.CORRECT,),
    "freeze": (Event.FREEZE,),
    "unfreeze": (Event.UNFREEZE,),
}

FIRST_VERBS = tuple(verb for verb, action in VERBS.items() if action.__struct_config__.tag < 100)
"""The acts that `drawn_act` can make."""


def mixed_desk():
    return RightsHarness(
        profile("EM", OppositionMode.PRE),
        profile("CH", OppositionMode.POST, blocks=True),
        profile("RU", OppositionMode.NONE, window=None, partial_goods=False),
        profile("AU", OppositionMode.PRE, term=Term(years=5), most=Term(years=15), sublicence=True),
    )


def drawn_act(harness, draw):
    """One act, likely to be lawful: it names rights and parties that exist."""
    rights = harness.registers.list_right_ids()
    verb = draw.choose(("register", "assign", "assign", "license", "license", *FIRST_VERBS))
    if verb == "register" or not rights:
        name = f"right-{len(rights)}"
        number = str(draw.below(6)) if draw.happens(1, 2) else ""
        earlier = draw.choose(rights) if rights and draw.happens(1, 4) else ""
        return filing(name, draw.choose(PARTIES), draw.choose(KINDS), draw.sample(range(1, 6), 3), number, earlier)
    right = draw.choose(rights)
    view = harness.view(right)
    owner = draw.choose(view.owners)[0]
    party, other = draw.choose((owner, owner, draw.choose(PARTIES))), draw.choose(PARTIES)
    match verb:
        case "extend":
            # `Watch` knows only parts that are independent of each other; `periods_harness` draws the treaty routes.
            return Extend(right, draw.sample(OFFICES, 1 + draw.below(3)), "direct")
        case "answer":
            waiting = [name for name in rights if harness.registers.right(name).pending_designations]
            return Answer(draw.choose(waiting or [right]), draw.happens(4, 5), "kind-not-kept")
        case "assign":
            goods = draw.sample(view.nice_classes, draw.below(len(view.nice_classes) + 1))
            share = draw.choose(((1, 1), (1, 2), (1, 3), view.owners[0][1:]))
            return sale(party, other, share, goods, right)
        case "license":
            term = draw.choose(((0, 0, 0), (1, 0, 0), (0, 18, 0), (4, 0, 0), (30, 0, 0)))
            holder = draw.choose((party, *view.licensees))
            territory = draw.sample(OFFICES, 1 + draw.below(2))
            goods = draw.sample(view.nice_classes, draw.below(len(view.nice_classes) + 1))
            exclusive, power = draw.happens(1, 2), draw.happens(1, 2)
            return licence(
                holder, other, territory, exclusive=exclusive, term=term, power=power, right=right, goods=goods
            )
        case "record":
            untold = [name for name in rights if harness.registers.right(name).unrecorded_at]
            return Record(draw.choose(untold or [right]))
        case "renew":
            return Renew(right)
        case "surrender":
            return Surrender(right, draw.choose((party, "")) if draw.happens(1, 4) else "nobody")
        case "oppose":
            return Oppose(right, other, "")
        case "decide":
            return Decide(right, draw.happens(1, 4), "")
        case "correct":
            return Correct(right, draw.choose(view.history).entry.hex(), draw.choose(("", "words")), "NEW", "")
        case "freeze":
            return Freeze(right, "a court", "") if draw.happens(1, 3) else Unfreeze(right, "a court", "")
        case _:
            return Unfreeze(right, "a court", "")


def office_for(harness, draw, act):
    """Mostly an office where the act can be lawful."""
    right = harness.registers.right(act.right)
    if right is None or draw.happens(1, 6):
        return draw.choose(OFFICES)
    if isinstance(act, Extend):
        return right.origin
    if isinstance(act, Answer) and right.pending_designations:
        return right.pending_designations[0].office
    if isinstance(act, Record) and right.unrecorded_at:
        return right.unrecorded_at[0]
    return draw.choose(right.parts).office


class Watch:
    """Checks the invariants after every entry."""

    def __init__(self, harness):
        self.laws = {office: build_office_law(item) for office, item in harness.profiles.items()}
        self.states = {}
        self.spent = {}
        self.tokens = {}
        self.numbers = {}
        self.scopes = {}

    def see(self, harness, office, act, receipt):
        if receipt.outcome in {"committed", "pending"}:
            self.life_cycle(harness, office, receipt)
            self.numbers_are_unique(office, act, receipt)
        if receipt.verb == "assign" and receipt.reason == "not-owner":
            held = sum(Fraction(*share) for party, *share in receipt.owners if party == act.assignor)
            assert held < Fraction(act.share_numerator, act.share_denominator)
        for name in (receipt.right, receipt.divided_right):
            right = harness.registers.right(name)
            if right is not None:
                self.title(right, receipt)
                self.licences(right)
        self.scope(harness, receipt)

    def title(self, right, receipt):
        """One title: the shares make one whole, and each version is spent once."""
        assert sum(token.fraction for token in right.title.tokens) == 1
        assert all(type(token.fraction) is Fraction and token.fraction > 0 for token in right.title.tokens)
        now = {(token.number, token.version): token.owner for token in right.title.tokens}
        assert len(now) == len({number for number, _ in now}) == len(right.title.tokens)
        before = self.tokens.get(right.id, {})
        for token in before.keys() - now.keys():
            assert self.spent.setdefault((right.id, *token), receipt.entry) == receipt.entry
        for token, owner in now.items():
            assert (right.id, *token) not in self.spent
            assert before.get(token, owner) == owner
        self.tokens[right.id] = now

    def life_cycle(self, harness, office, receipt):
        """From the state last seen, by the calendar alone to the state before, by one row to the state after."""
        key = (receipt.right, office)
        right = harness.registers.right(receipt.right)
        law = self.laws[office].kinds[right.kind]
        before, after = State(receipt.status_before), State(receipt.status_after)
        seen = self.states.get(key, State.NONE)
        cycle = LIFE_CYCLE_TABLES[right.kind][law.opposition_mode]
        assert before is seen or before in calendar_makes(cycle, seen), receipt
        if receipt.verb in {"register", "answer"}:
            assert before is State.NONE
            opened = {cycle.initial_state, cycle.find_row(State.NONE, Event.DECLINE).next_state}
            # The term of an extension runs from the request, so a late answer may find it over.
            ends = right.find_part(office, harness.today).expires_on
            is_over = receipt.verb == "answer" and ends is not None and ends <= harness.today
            assert (
                after in opened
                or right.divided_from
                or (is_over and after in calendar_makes(cycle, cycle.initial_state))
            )
        else:
            rows = [cycle.find_row(before, event) for event in HAPPENINGS[receipt.verb]]
            assert after in {row.next_state for row in rows if row is not None} | (
                calendar_makes(cycle, before) if receipt.verb == "decide" else set()
            ) or any(row is not None and after in calendar_makes(cycle, row.next_state) for row in rows)
        self.states[key] = after
        if receipt.divided_right:
            self.states[receipt.divided_right, office] = after

    def licences(self, right):
        """No collisions in registers whose law blocks them; no sub-licence beyond its parent."""
        by_number = {held.number: held for held in right.licences}
        for a, b in combinations(right.licences, 2):
            same = a.office == b.office and self.laws[a.office].value("licence.exclusivity_blocks", right.kind)
            meets = bool(set(a.territory) & set(b.territory)) and overlap(a, b) and not below(b, a, by_number)
            meets = meets and (not a.goods or not b.goods or bool(set(a.goods) & set(b.goods)))
            apart = (a.licensor, a.licensee) != (b.licensor, b.licensee)
            if (a.exclusive or b.exclusive) and meets and apart:
                assert not same
                assert a.number in b.conflicting_numbers
        for held in right.licences:
            if held.parent_number:
                parent = by_number[held.parent_number]
                assert parent.licensee == held.licensor
                assert parent.may_sublicense
                assert set(held.territory) <= set(parent.territory)
                assert not parent.goods or (held.goods and set(held.goods) <= set(parent.goods))
                assert parent.until is None or (held.until is not None and held.until <= parent.until)
                assert parent.exclusive or not held.exclusive

    def numbers_are_unique(self, office, act, receipt):
        """One number stands for one right at each office and for each kind."""
        if receipt.verb == "register" and act.number:
            assert self.numbers.setdefault((office, act.kind, act.number), receipt.right) == receipt.right

    def scope(self, harness, receipt):
        """What is split off leaves the parent, nothing is lost, nothing is in two rights."""
        if receipt.verb == "register" and receipt.outcome == "committed":
            self.scopes[receipt.right] = set(harness.registers.right(receipt.right).nice_classes)
        if receipt.divided_right:
            rest, divided = (
                set(harness.registers.right(n).nice_classes) for n in (receipt.right, receipt.divided_right)
            )
            assert rest
            assert divided
            assert not rest & divided
            assert rest | divided == self.scopes[receipt.right]
            self.scopes[receipt.right], self.scopes[receipt.divided_right] = rest, divided


def calendar_makes(cycle, state):
    """All states that dates alone can lead to from here."""
    made, front = set(), [state]
    while front:
        here = front.pop()
        for row in (cycle.find_row(here, event) for event in DATE_DRIVEN_EVENTS):
            if row is not None and row.next_state not in made:
                made.add(row.next_state)
                front.append(row.next_state)
    return made


def overlap(a, b):
    return (b.until is None or a.begins_on < b.until) and (a.until is None or b.begins_on < a.until)


def below(low, high, by_number):
    while low.parent_number:
        if low.parent_number == high.number:
            return True
        low = by_number[low.parent_number]
    return False


def play(seed, entries=ENTRIES):
    """Draw and execute entries. Return the harness."""
    draw, harness = RandomStream(seed, "rights"), mixed_desk()
    watch, past = Watch(harness), []
    for _ in range(entries):
        if draw.happens(1, 6):
            harness.today += timedelta(days=draw.choose((1, 40, 100, 400)))
        if past and draw.happens(1, 15):
            root = harness.registers.root
            assert harness.submit(draw.choose(past))[0].outcome == "repeated"
            assert harness.registers.root == root
            continue
        act = drawn_act(harness, draw)
        office = office_for(harness, draw, act)
        entry = harness.entry(office, act)
        past.append(entry)
        receipt = harness.submit(entry)[0]
        watch.see(harness, office, act, receipt)
    return harness
