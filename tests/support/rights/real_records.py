"""Plays each row of `real_records.csv` as a story, and holds the register's answer against the office's record.

A row gives the days of filing and grant, the days on which the right was `paid` for (renewals, or the last annual
fee), and one stated `day`. Only the EPO's events name days of payment; the others are days in time, up to the period
that the stated day ends or follows. How the rows were chosen is in docs/evidence/validation.md.

The column `means` says what that day is:
- `last-day`: the last day of protection. So are read the EPO's effective days, EUIPO's and the DPMA's expiry, the
  USPTO's renewal date, its gazette's "expired on", and "at midnight on" in its decisions.
- `first-day-without`: the day after it. So are read German lapses of patents, and "expired on" in USPTO decisions.
- `restored`: the day of a request that was allowed, or else that of the restoration.
- `last-request`: the last day on which the office would take a request for restoration.
"""

import csv
from dataclasses import dataclass
from datetime import date, timedelta
from pathlib import Path

from ipchain.rights.office_law.calendar import add_term
from ipchain.rights.office_law.legal_profile import Term
from ipchain.rights.records.status import find_status
from ipchain.scenario.loader import parse
from ipchain.scenario.standalone_registers import StandaloneRegisters

DAY = timedelta(days=1)
NOT_STATED = "not stated"
RIGHT, WRONG, UNKNOWN = "right", "wrong", "unknown"
FEE_YEARS = {"US": (3, 7)} | {
    office: range(first, 20) for office, first in {"FR": 1, "DE": 2, "CH": 3, "GB": 4, "IT": 4}.items()
}
"""The anniversaries of the filing (US: of the grant) on which an owner pays the annual fees before its last one."""


@dataclass(frozen=True)
class Record:
    office: str
    kind: str
    number: str
    filed: str
    granted: str
    paid: str
    sort: str
    day: str
    means: str
    source: str
    not_right: str
    """Empty, or `wrong: CAUSE` or `unknown: CAUSE`."""

    @property
    def outcome(self):
        return self.not_right.partition(":")[0] or RIGHT

    def __str__(self):
        return f"{self.office} {self.number} {self.sort}"


def records():
    with Path(__file__).with_suffix(".csv").open(encoding="utf-8", newline="") as file:
        return [Record(**row) for row in csv.DictReader(file)]


def story(record, restored_on=None):
    """A European patent is filed at the national office. A day that the source does not state is the other one."""
    filed = record.granted if record.filed == NOT_STATED else record.filed
    granted = filed if record.granted == NOT_STATED else record.granted
    where, is_patent = f"right: it, at_office: {record.office}", record.kind == "patent"
    payment = f"pay: {{{where}, for: annual-fee}}" if is_patent else f"renew: {{{where}}}"
    paid = record.paid.split()
    if is_patent and paid:
        start = date.fromisoformat(granted if record.office == "US" else filed)
        earlier = (add_term(start, Term(years=years)) for years in FEE_YEARS[record.office])
        paid += [str(day) for day in earlier if day < date.fromisoformat(paid[0]) - 183 * DAY]
    elif record.office == "GB" and record.number.startswith("EP"):
        # The UK takes at the grant the fees that the EPO took in reality.
        first_fee_on = add_term(date.fromisoformat(filed), Term(years=FEE_YEARS["GB"][0]))
        paid = [granted] if str(first_fee_on) < granted else []
    acts = [(day, payment) for day in paid]
    acts += [(granted, f"grant: {{{where}}}")] if granted else []
    acts += [(str(restored_on), f"restore: {{{where}}}")] if restored_on else []
    details = ", fees: played" if is_patent else ""
    steps = [f"register: {{{where}, kind: {record.kind}, owner: owner{details}}}"]
    for day, act in sorted(acts):
        steps += [f"jump: {day}", act]
    lines = [
        "ipchain: 1",
        f"title: {record}",
        f"calendar: {filed}",
        "consensus: hub",
        f"offices: {{{record.office}: {{closed: [{record.day[:4]}-01-01]}}}}",
        f"parties: {{owner: {{name: Owner, home: {record.office}}}}}",
        "steps:",
    ]
    return "\n".join([*lines, *(f"  - {step}" for step in steps), ""])


def played(record, restored_on=None):
    """The right at the end of its story, and the reasons of the entries that were refused."""
    scenario, problems = parse(story(record, restored_on), str(record))
    assert scenario is not None, problems
    alone = StandaloneRegisters(scenario, ())
    for step in scenario.steps:
        alone.execute_step(step)
    reasons = {one.reason for _, one in alone.executed_entries if one.outcome == "refused"}
    return alone.registers.right("it"), sorted(reasons)


def judged(record):
    """Right, wrong or unknown, and what the register answered."""
    return (_restoration if record.sort == "restoration" else _end)(record, date.fromisoformat(record.day))


def _end(record, day):
    right, refusals = played(record)
    part = right.find_part(record.office, date.max)
    last_day = None if part.is_live else find_status(right, part).last_day
    if record.kind == "patent" and not part.has_lapsed:
        last_day = None  # the file does not say when the fee falls due
    if refusals:
        return WRONG, f"refused: {', '.join(refusals)}"
    if last_day is None:
        return UNKNOWN, "no last day"
    stated = day - DAY if record.means == "first-day-without" else day
    return RIGHT if last_day == stated else WRONG, f"last day {last_day}"


def _restoration(record, day):
    right, refusals = played(record, day)
    missing = [one.path for one in right.items.missing_facts if not one.path.endswith(".opens")]
    if missing:
        return UNKNOWN, f"missing: {', '.join(missing)}"
    if refusals:
        return WRONG, f"refused: {', '.join(refusals)}"
    if not right.find_part(record.office, day).is_live:
        return WRONG, "not in force again"
    if record.means == "last-request" and played(record, day + DAY)[1] != ["restoration-too-late"]:
        return WRONG, "restored a day later, too"
    return RIGHT, "restored"
