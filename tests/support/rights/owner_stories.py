"""Random honest stories about one mark, each with a plain table of its owners, licences and pledges.

The table is kept by *pair* of office and class. It knows no divisions, and shares no code with ipchain.
Every dealing is made by the true owner with all consents, and reaches each office that it concerns in the order of
signing. So no request may be refused, and at the end the law and all registers must agree with the table.
"""

import itertools
import random
from collections import Counter, defaultdict
from dataclasses import dataclass
from datetime import date, timedelta
from fractions import Fraction
from typing import NamedTuple

OFFICES = ["GB", "JP", "CH"]
OWNERS = ["Alder", "Birch", "Cedar"]
BANKS = ["Oak", "Pine"]
MODES = ["one-title", "cross-checked", "separate"]
MARK = "nova"
DEALINGS = 5
FIRST_DAY = date(2029, 2, 6)
LAST_DAY = date(2033, 3, 1)
ROYALTY_EUR = 1000
PAYMENT_EUR = 100

FAMILIES = {
    "whole": {"whole", "shares", "pledges"},
    "whole-late": {"whole", "shares", "late", "back"},
    "split": set(),
    "joined": {"joined"},
    "pledges": {"joined", "pledges"},
    "shares": {"joined", "shares"},
    "late": {"joined", "late"},
    "back": {"joined", "late", "back"},
    "unstated": {"joined", "back", "unstated"},
    "madrid": {"joined", "madrid"},
    "mixed": {"joined", "pledges", "shares", "late", "back", "unstated", "three-classes"},
    "surrenders": {"joined", "back", "unstated", "three-classes", "surrenders"},
    "records": {"joined", "shares", "back", "records"},
    "royalties": {"joined", "royalties"},
}
"""The features of each kind of story.

- `whole`: the control, in which the mark is never divided.
- `joined`: an owner deals in several lots at once. A *lot* is a set of pairs with the same history of sales.
- `late`: further offices get a request only after later dealings.
- `back`: a buyer may sell back what it has bought.
- `unstated`: a step may leave out `territory` or `part_of`, and then covers all that its grantor has.
- `records`: further offices get a `record` in place of the sale.
- `royalties`: after the dealings, each licensee pays at one of its offices, and some licences are ended.
"""


class Scope(NamedTuple):
    """What a dealing covers. `stated` has the keys with which its step says so."""

    grantor: str
    offices: list[str]
    classes: list[int]
    pairs: list[tuple[str, int]]
    stated: dict


class Sale(NamedTuple):
    scope: Scope
    buyer: str
    share: Fraction


class Pledge(NamedTuple):
    bank: str
    scope: Scope


@dataclass
class Licence:
    step: str
    licensee: str
    scope: Scope
    signed_on: date
    ended_on: date | None = None
    paid_eur: int = 0


class Request(NamedTuple):
    """A step that one register has yet to get. `pairs` are those in which it records the sale, if it is one."""

    dealing: str
    step: dict
    pairs: list[tuple[str, int]]
    sale: Sale | None


class Snapshot(NamedTuple):
    """The shares in each pair on one day: by the contracts, and by the requests that its office has had."""

    day: date
    by_contract: dict
    by_request: dict


def list_subsets(items):
    return [list(subset) for size in range(1, len(items) + 1) for subset in itertools.combinations(items, size)]


def apply_sale(shares, sale):
    new_shares = Counter(shares)
    new_shares[sale.scope.grantor] -= sale.share
    new_shares[sale.buyer] += sale.share
    return dict(+new_shares)


def list_owners_at(office, shares_by_pair):
    return {party for pair, shares in shares_by_pair.items() if pair[0] == office for party in shares}


class Story:
    """A random story and its table. `owners` has the shares in each pair, and none in a surrendered one."""

    def __init__(self, family, seed):
        self.features = FAMILIES[family]
        self.classes = [9, 25, 35] if "three-classes" in self.features else [9, 25]
        self.pairs = list(itertools.product(OFFICES, self.classes))
        self.owners = {pair: {"Alder": Fraction(1)} for pair in self.pairs}
        self.sales = {}
        self.licences = []
        self.pledges = {}
        self.snapshots = []
        self.outranked = set()
        """Pairs of a dealing and an office at which a later buyer came first, and so may outrank it."""

        self._rng = random.Random(f"{family} {seed}")
        self._recorded_owners = dict(self.owners)
        self._lots = dict.fromkeys(self.pairs, ())
        self._last_sale = None
        self._waiting = defaultdict(list)
        self._day = FIRST_DAY

        mark = {"right": MARK, "at_office": "GB"}
        filing = {"kind": "trade-mark", "owner": "Alder", "words": "NOVA", "nice_classes": self.classes}
        route = "madrid" if "madrid" in self.features else "direct"
        self.steps = [
            {"at": "2027-02-01", "register": mark | filing},
            {"at": "2027-03-02", "extend": mark | {"to": OFFICES[1:], "route": route}},
        ]
        for number in range(1, DEALINGS + 1):
            self._deal(number)
            later_day = self._day + timedelta(days=90)
            self.snapshots.append(Snapshot(later_day, dict(self.owners), dict(self._recorded_owners)))
            self._day += timedelta(days=182)
        for office in list(self._waiting):
            self._deliver(office)
        if "royalties" in self.features:
            self._settle_licences()
        self.steps.append({"at": str(LAST_DAY), "query": mark})
        self.snapshots.append(Snapshot(LAST_DAY, self.owners, self.owners))

    def build_scenario(self, mode):
        """Build the scenario under this value of `registers`."""
        scenario = {
            "ipchain": 1,
            "offices": [*OFFICES, "IB"] if "madrid" in self.features else OFFICES,
            "consensus": "hub",
            "registers": mode,
            "parties": OWNERS + BANKS + [f"Licensee{number}" for number in range(1, DEALINGS + 1)],
            "steps": self.steps,
            "ask": {"owner": MARK},
        }
        if expectations := list(self._build_expectations()):
            scenario["expect"] = expectations
        return scenario

    def _build_expectations(self):
        """Expect each sole owner at an office, and each party that has nothing there. The id says which is true."""
        for office, key, party in itertools.product(OFFICES, ("owner", "owner_in_law"), OWNERS):
            owners = list_owners_at(office, self.owners)
            if owners == {party} or party not in owners:
                name = f"{party in owners}-{key}-{office}-{party}".lower().replace("_", "-")
                yield {"id": name, "at_end": {"right": MARK, key: party, "at_offices": [office]}}

    # ---- dealings --------------------------------------------------------------------------------

    def _deal(self, number):
        verb = self._draw_verb(number)
        if verb == "discharge":
            self._discharge(number)
            return
        deal = {"assign": self._sell, "license": self._license, "pledge": self._pledge, "surrender": self._surrender}
        deal[verb](number, self._rng.choice(self._list_scopes(verb)))

    def _draw_verb(self, number):
        verbs = ["assign"] * 3 + ["license"] * 2
        for feature, verb in (("pledges", "pledge"), ("surrenders", "surrender"), ("royalties", "license")):
            if feature in self.features:
                verbs += [verb] * 3
        if self.pledges:
            verbs += ["discharge"] * 3
        verb = self._rng.choice(verbs)
        if verb == "discharge":
            return verb

        opening_sales = 1 if "pledges" in self.features else 2
        return verb if number > opening_sales and self._list_scopes(verb) else "assign"

    def _sell(self, number, scope):
        sale = self._draw_sale(scope)
        scope = sale.scope
        act = self._build_act(scope, sale.buyer)
        if sale.share != 1:
            act["share"] = f"{sale.share * 100} %"

        for pair in scope.pairs:
            office = pair[0]
            self.outranked |= {(request.dealing, office) for request in self._waiting[office]}
            self.owners[pair] = apply_sale(self.owners[pair], sale)
            self._lots[pair] += (number,)
        self.sales[f"d{number}"] = self._last_sale = sale
        self._request(f"d{number}", "assign", act, scope, sale)

    def _draw_sale(self, scope):
        share = min(self.owners[pair][scope.grantor] for pair in scope.pairs)
        if "shares" in self.features and self._rng.random() < 0.6:
            share = min(share, self._rng.choice([Fraction(1, 2), Fraction(1, 4)]))
        buyer = self._rng.choice([party for party in OWNERS if party != scope.grantor])

        last = self._last_sale
        if "back" in self.features and last and self._rng.random() < 0.5:
            stated = self._state_scope("assign", last.scope.offices, last.scope.classes)
            return Sale(last.scope._replace(grantor=last.buyer, stated=stated), last.scope.grantor, last.share)
        return Sale(scope, buyer, share)

    def _license(self, number, scope):
        licence = Licence(f"d{number}", f"Licensee{number}", scope, self._day)
        act = self._build_act(scope, licence.licensee)
        act["royalty"] = {"amount": f"{ROYALTY_EUR} EUR", "every": "1 year"}
        self.licences.append(licence)
        self._request(f"d{number}", "license", act, scope)

    def _pledge(self, number, scope):
        pledge = Pledge(self._rng.choice(BANKS), scope)
        act = self._build_act(scope, pledge.bank)
        act["contract"] = f"loan-{number}"
        self.pledges[act["contract"]] = pledge
        self._request(f"d{number}", "pledge", act, scope)

    def _discharge(self, number):
        contract = self._rng.choice(sorted(self.pledges))
        pledge = self.pledges.pop(contract)
        for office in OFFICES:  # else a late request would name the consent of a bank that has been paid
            self._deliver(office)
        act = {"right": MARK, "by": pledge.bank, "contract": contract}
        self._request(f"d{number}", "discharge", act, pledge.scope)

    def _surrender(self, number, scope):
        for pair in scope.pairs:
            self.owners[pair] = {}
            self._recorded_owners[pair] = {}
        self._last_sale = None  # its buyer may have nothing left to sell back
        self._request(f"d{number}", "surrender", {"right": MARK, "by": scope.grantor} | scope.stated, scope)

    def _settle_licences(self):
        """Let each licensee pay at one of its offices. End every other licence on its second anniversary."""
        self._day += timedelta(days=200)  # by now, the first royalty of the last licence is due
        for licence in self.licences:
            licence.paid_eur = PAYMENT_EUR
            payment = {"for": "royalty", "by": licence.licensee, "amount": f"{PAYMENT_EUR} EUR"}
            register = {"right": MARK, "at_office": self._rng.choice(licence.scope.offices)}
            self.steps.append({"at": str(self._day), "id": f"{licence.step}-paid", "pay": register | payment})

        for licence in self.licences[::2]:
            licence.ended_on = licence.signed_on.replace(year=licence.signed_on.year + 2)
            self._day = licence.ended_on
            act = {"right": MARK, "licensee": licence.licensee}
            self._request(f"{licence.step}-ended", "end-licence", act, licence.scope)
        self.steps.sort(key=lambda step: step["at"])

    def _build_act(self, scope, grantee):
        """Build the keys of a contract, with the consent of all co-owners and pledgees."""
        act = {"right": MARK, "from": scope.grantor, "signed": str(self._day), **scope.stated, "to": grantee}
        co_owners = {party for pair in scope.pairs for party in self.owners[pair]}
        pledgees = {pledge.bank for pledge in self.pledges.values() if set(pledge.scope.pairs) & set(scope.pairs)}
        if consent := (co_owners | pledgees) - {scope.grantor, grantee}:
            act["consent"] = sorted(consent)
        return act

    # ---- scopes ----------------------------------------------------------------------------------

    def _list_scopes(self, verb):
        """List the scopes in which an owner can deal, each as often as its weight."""
        scopes = []
        for grantor, offices, classes in itertools.product(OWNERS, list_subsets(OFFICES), list_subsets(self.classes)):
            pairs = [pair for pair in itertools.product(offices, classes) if grantor in self.owners[pair]]
            held_offices = [office for office in offices if any(pair[0] == office for pair in pairs)]
            scope = Scope(grantor, held_offices, classes, pairs, self._state_scope(verb, offices, classes))
            if pairs and self._may_deal(verb, scope) and self._is_well_stated(verb, scope, offices):
                scopes += [scope] * self._weigh(scope, offices)
        return scopes

    def _state_scope(self, verb, offices, classes):
        """State a scope in full. Only what covers the mark as filed is left out."""
        stated = {"part_of": classes} if classes != self.classes else {}
        if verb == "license" or (verb == "assign" and offices != OFFICES):
            stated["territory"] = offices
        return stated

    def _may_deal(self, verb, scope):
        if verb == "assign":
            return "whole" not in self.features or len(scope.offices) * len(scope.classes) == len(self.pairs)
        if any(len(self.owners[pair]) > 1 for pair in scope.pairs):
            return False
        if verb != "surrender":
            return True

        # What a surrender does to a licence depends on the office's law, and an office without the mark has no owner.
        licensed_pairs = {pair for licence in self.licences for pair in licence.scope.pairs}
        remaining_offices = {pair[0] for pair in self.pairs if self.owners[pair] and pair not in scope.pairs}
        return len(scope.offices) == 1 and licensed_pairs.isdisjoint(scope.pairs) and remaining_offices == set(OFFICES)

    def _is_well_stated(self, verb, scope, named_offices):
        """Return whether the grantor has all that the step states, and the story allows what it leaves unstated."""
        if len(scope.pairs) == len(named_offices) * len(scope.classes):
            return True
        states_offices = "territory" in scope.stated or verb != "assign"
        lacks_office = states_offices and scope.offices != named_offices
        lacks_class = "part_of" in scope.stated and len(scope.pairs) != len(scope.offices) * len(scope.classes)
        return "unstated" in self.features and not lacks_office and not lacks_class

    def _weigh(self, scope, named_offices):
        """Prefer the hard scopes: large ones, those of several lots, and those with something unstated."""
        weight = len(scope.pairs)
        if len({self._lots[pair] for pair in scope.pairs}) > 1:
            weight *= 6 if "joined" in self.features else 0
        if len(scope.pairs) != len(named_offices) * len(scope.classes):
            weight *= 3
        return weight

    # ---- requests --------------------------------------------------------------------------------

    def _request(self, dealing, verb, act, scope, sale=None):
        """Send the act to each register of its scope, in a random order."""
        pairs_by_register = defaultdict(list)
        for pair in scope.pairs:
            is_central = "madrid" in self.features and verb == "assign" and pair[0] != "GB"
            pairs_by_register["IB" if is_central else pair[0]].append(pair)

        first, *others = self._rng.sample(sorted(pairs_by_register), len(pairs_by_register))
        step = {"id": dealing, verb: act | {"at_office": first}}
        self._waiting[first].append(Request(dealing, step, pairs_by_register[first], sale))
        self._deliver(first)

        may_be_late = "late" in self.features and verb in {"assign", "license"}
        if "records" in self.features and verb == "assign":
            verb, act = "record", {"right": MARK}
        for office in others:
            step = {"id": f"{dealing}-{office}", verb: act | {"at_office": office}}
            self._waiting[office].append(Request(dealing, step, pairs_by_register[office], sale))
            if not (may_be_late and self._rng.random() < 0.7):
                self._deliver(office)

    def _deliver(self, office):
        for request in self._waiting.pop(office, ()):
            self.steps.append({"at": str(self._day)} | request.step)
            for pair in request.pairs if request.sale else ():
                self._recorded_owners[pair] = apply_sale(self._recorded_owners[pair], request.sale)
