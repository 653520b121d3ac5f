"""Compare the portfolios of a run with its exported rights."""

from collections import defaultdict

from ipchain.report.answers.replies import reply_to
from ipchain.report.register_tables import build_rights_table
from ipchain.rights.life_cycles.lifecycle import PHASE, Phase, State
from ipchain.scenario.sections.questions import Question


def find_disagreements(run):
    """Yield the parties whose portfolio differs from the exported `rights` table, or has a right twice."""
    rights_by_name = defaultdict(set)
    table = build_rights_table(run.law.registers.extracts, run.law.registers.party_names)
    for cells in table.rows:
        row = {column.name: cell for column, cell in zip(table.columns, cells, strict=True)}
        if row["state"] != "granted" and PHASE[State(row["state"])] is not Phase.ENDED:
            for name in row["owners"].split("; "):
                rights_by_name[name].add(row["right"])

    names = {party.id: {party.name} for party in run.scenario.parties}
    for holdings in run.scenario.holdings:
        names = {owner: {owner} for right in holdings.rights[:50] for owner in right.owners} | names
    for extract in run.law.registers.extracts:
        for party, new_name in extract.new_names:
            names[party].add(new_name)

    for party, own_names in names.items():
        value = reply_to(run, Question("portfolio", party=party)).value
        exported = set().union(*(rights_by_name[name] for name in own_names))
        if sorted(value["owned"]) != sorted(exported) or exported.intersection(value["matched"]):
            yield party
