"""The entries under `steps` and `load` in a scenario file.

Each verb, such as `register` or `assign`, is declared by one `word.StepWord` in the module for its subject, so read
`word` first. Times and names are checked in `ipchain.scenario.checking`, and requests are submitted by
`ipchain.scenario_driver`.
"""

from ipchain.scenario.sections.steps.challenges import Challenge, Decide, Examine, Use
from ipchain.scenario.sections.steps.completion import with_joint_sales, with_played_duties, with_stated_facts
from ipchain.scenario.sections.steps.crossings import Move, Recognise
from ipchain.scenario.sections.steps.deposits import Confidential, Death, Deposit, OnDeposit, Prove
from ipchain.scenario.sections.steps.duties import Pay
from ipchain.scenario.sections.steps.ids import generated_id, with_ids
from ipchain.scenario.sections.steps.interests import Insolvency, OfHolder, Pledge
from ipchain.scenario.sections.steps.loads import LOAD, LOAD_WORDS, Load, load_lines, parse_load
from ipchain.scenario.sections.steps.members import (
    KEY_ROLE,
    RESULTS,
    NewStore,
    Propose,
    Refound,
    RotateKey,
    UpgradeOffice,
    Vote,
)
from ipchain.scenario.sections.steps.queries import Certify, Disclose, Query, Verify
from ipchain.scenario.sections.steps.rights import Assign, Extend, License, Register, Simple
from ipchain.scenario.sections.steps.step import (
    ENTERS_NOTHING,
    OUTCOME_WORDS,
    OUTCOMES,
    REACHES,
    STEP,
    WORDS,
    Jump,
    Reaches,
    RightAct,
    Step,
    StepAction,
    Verb,
    deals_of,
    parse_steps,
    request_of,
    step_lines,
)
from ipchain.scenario.sections.steps.word import KINDS, ON_LEDGER

__all__ = [
    "ENTERS_NOTHING",
    "KEY_ROLE",
    "KINDS",
    "LOAD",
    "LOAD_WORDS",
    "ON_LEDGER",
    "OUTCOMES",
    "OUTCOME_WORDS",
    "REACHES",
    "RESULTS",
    "STEP",
    "WORDS",
    "Assign",
    "Certify",
    "Challenge",
    "Confidential",
    "Death",
    "Decide",
    "Deposit",
    "Disclose",
    "Examine",
    "Extend",
    "Insolvency",
    "Jump",
    "License",
    "Load",
    "Move",
    "NewStore",
    "OfHolder",
    "OnDeposit",
    "Pay",
    "Pledge",
    "Propose",
    "Prove",
    "Query",
    "Reaches",
    "Recognise",
    "Refound",
    "Register",
    "RightAct",
    "RotateKey",
    "Simple",
    "Step",
    "StepAction",
    "UpgradeOffice",
    "Use",
    "Verb",
    "Verify",
    "Vote",
    "deals_of",
    "generated_id",
    "load_lines",
    "parse_load",
    "parse_steps",
    "request_of",
    "step_lines",
    "with_ids",
    "with_joint_sales",
    "with_played_duties",
    "with_stated_facts",
]
