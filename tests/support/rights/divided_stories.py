"""Stories about a divided mark, run on bare registers under the law's invariants.

A refused step names its reason after an arrow.
"""

from ipchain.rights.records.family import walk_family
from ipchain.rights.records.holdings import list_holdings
from ipchain.scenario.loader import parse
from ipchain.scenario.standalone_registers import StandaloneRegisters
from ipchain.tools.search.fuzz.law import build_law_checkers, execute_story

OWN_REGISTERS = ("cross-checked", "separate")
MODES = ("one-title", *OWN_REGISTERS)
HEAD = """\
ipchain: 1
title: A divided mark
offices:
  {{GB: {{}}, JP: {{}}, EM: {{}}, CH: {{}}, CN: {{}}, DE: {{}}, IB: {{}}, QP: {{name: Court, role: court, near: GB}}}}
parties: [ann, bob, cy, dan, lea, sub, bank]
calendar: 2027-01-04
registers: {mode}
steps:
  - register: {{right: nova, kind: trade-mark, at_office: GB, owner: ann, words: NOVA, nice_classes: [9, 25]}}
  - extend: {{right: nova, at_office: GB, to: [JP, EM], route: direct}}
  - jump: 2 years
"""
ROYALTY = "royalty: {amount: 1000 EUR, every: 1 year}"
LICENCE = f"from: ann, to: lea, territory: [GB, JP], signed: 2029-01-02, {ROYALTY}"


def step(verb, office, details="", right="nova"):
    return f"{verb}: {{right: {right}, at_office: {office}{', ' if details else ''}{details}}}"


def sell(details, offices=("GB", "JP", "EM")):
    return tuple(step("assign", office, details) for office in offices)


def sell_and_buy_back(scope, offices=("GB", "JP", "EM")):
    sale = sell(f"from: ann, to: bob, {scope}, contract: out", offices)
    return (*sale, *sell(f"from: bob, to: ann, {scope}, contract: back", offices))


TWO_CLASSES = sell_and_buy_back("part_of: [25]")
"""Leaves Ann with class 9 in `nova`, and with class 25 in `nova/2`."""
TWO_TERRITORIES = sell_and_buy_back("territory: [JP]", ["JP"])
"""Leaves Ann with Japan in `nova/2`, and with the rest in `nova`."""


class Story(StandaloneRegisters):
    def __init__(self, *steps, mode="one-title", head=HEAD, tail=""):
        lines = (f"  - {{id: s{number}, {text.partition(' => ')[0]}}}\n" for number, text in enumerate(steps, 1))
        scenario, problems = parse(head.format(mode=mode) + "".join(lines) + tail, "story")
        assert scenario is not None, problems
        super().__init__(scenario, [office.code for office in scenario.offices])
        for scenario_step in scenario.steps:
            self.execute_step(scenario_step)
        refusals = {receipt.reference: receipt.reason for _, receipt in self.executed_entries if receipt.reason}
        reasons = {f"s{number}": text.partition(" => ")[2] for number, text in enumerate(steps, 1) if " => " in text}
        assert refusals == reasons, refusals
        violations = list_violations(scenario)
        assert violations == [], violations

    def list_holdings(self, office):
        holdings = list_holdings(walk_family("nova", self.registers.right), self.today)
        return [holding for holding in holdings if holding.office == office]

    def map_owners(self, office):
        holdings = self.list_holdings(office)
        return {number: name(holding.title.list_owners()) for holding in holdings for number in holding.classes}

    def map_owners_in_law(self, office):
        owners = {}
        for holding in self.list_holdings(office):
            view = self.registers.build_view(holding.right.id, self.today)
            owners |= dict.fromkeys(holding.classes, name(dict(view.owners_in_law)[office] or ()))
        return owners

    def list_licensed_classes(self, licensee, office):
        return sorted(
            {
                number
                for holding in self.list_holdings(office)
                for licence in holding.right.list_running_licences(self.today)
                if licence.licensee == licensee and office in licence.territory
                for number in holding.classes.intersection(licence.goods or holding.classes)
            }
        )

    def sum_debts(self):
        groups = (self.registers.list_accounts("nova", office, self.today) for office in ("GB", "JP"))
        return sum(amount for group in groups for account in group for _, amount in account.owed)


def name(owners):
    return " ".join(sorted(party for party, _, _ in owners))


def list_violations(scenario):
    checkers = build_law_checkers(scenario)
    for event in execute_story(scenario):
        for checker in checkers:
            if type(event) in checker.watches:
                checker.observe(0, event)
    for checker in checkers:
        checker.close(0)
    return [checker.tally.first_violation.observed for checker in checkers if checker.tally.first_violation]
