"""Needs files in the general commands: `check`, `list`, `schema`, `init` and `scenarios copy`."""

from typing import Final

from ipchain.cli.tool_inputs import FileHandler, FileOutline
from ipchain.problems import Problem
from ipchain.scenario.files import NEEDS_SUFFIX, ScenarioSource
from ipchain.sentences.amounts import format_count
from ipchain.tools.advice.needs.reading import build_needs_schema, examine_needs
from ipchain.tools.advice.needs.table import NEEDS

_TEMPLATE: Final = b"""\
title: Which configuration should we choose?
filings: {JP: 160000, KR: 250000, GB: 150000, SG: 30000}  # per year; see: ipchain list offices
# joining: {AU: 80000}     # offices that join later
entry: 2 KB                # the size of a filing
# central: GB              # who would host a central database
# validators: 3            # only the largest offices take part in consensus
# rule: {quota: 2/3, quota_of: cast, participation_quorum: 1/2}  # your own voting rule
needs:                     # each is optional
  down: 1                  # offices that may be down at the same time
  wait: 3 s                # latency until a filing is committed, without faults
  wait_in_trouble: 30 s    # the same during faults
  storage: 10 GB           # per year, at the smallest office
  traffic: 50 GB
  fewest_to_block: 2       # nobody blocks a decision alone
  # dishonest: 1           # Byzantine offices to tolerate
  # at_once: yes           # crashes and Byzantine faults at the same time
  # cut_off: [SG]          # the others keep working during this partition
  # region_goes_on: yes    # and so do the offices that are cut off
  # least_power: 5 %       # small offices count
  # filings_behind: 20 %   # large ones too
  # adopted: 50 %          # of the motions that most members want
  # rewrite_noticed: 6 h   # even if all members collude
"""


def _examine(file: str | ScenarioSource) -> tuple[FileOutline | None, tuple[Problem, ...]]:
    needs, problems = examine_needs(file)
    if needs is None:
        return None, problems

    requirements = "; ".join(NEEDS[need].describe(value) for need, value in needs.requirements.items()) or "no need"
    return FileOutline(needs.title, f"{format_count(len(needs.members), 'office')}; {requirements}."), problems


HANDLER: Final = FileHandler(
    examine=_examine,
    build_schema=build_needs_schema,
    schema_file="ipchain.needs.schema.json",
    template=(f"our{NEEDS_SUFFIX}", _TEMPLATE),
)
