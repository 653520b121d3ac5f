"""Every mutant there is, by its id."""

from dataclasses import replace

from tests.support.mutants import (
    hotstuff_mutants,
    ledger_mutants,
    occasion_mutants,
    office_mutants,
    pbft_mutants,
    storage_mutants,
    tendermint_mutants,
    wire_mutants,
)
from tests.support.mutants.controls import CONTROLS
from tests.support.mutants.held_out_mutants import HELD_OUT
from tests.support.mutants.mutant import Mutant
from tests.support.mutants.raft_mutants import IN_CHANGES, IN_CHANGES_OF_OFFICES, IN_OFFICES, MUTANTS
from tests.support.mutants.reported_mutants import REPORTED

SHOWN_BY = {
    "questions": ("m17", "R39"),
    "questions and clocks": ("m19",),
    "everything twice": ("m65", "H08"),
    "slow lines": ("m42", "H25"),
    "false ledgers": ("m54", "H28"),
    "false proofs": ("P03",),
    "twins": ("m55",),
    "far rounds": ("m77",),
    "liars": ("m80",),
    "bare cores": (
        "m01", "m02", "m04", "m08", "m12", "R17", "R36", "m32", "m35", "P21", "m70", "m76", "H23", "H24",
        "H26",
    ),
    "changing cores": ("m22", "m23", "m24", "R37", "R38", "m30", "R15"),
    "lying cores": ("m38", "m71", "H05", "H22", "H27"),
    "twin cores": ("P22",),
    "forking leader": ("H03", "H04", "H12", "H17", "H21", "H29"),
    "frames": ("m88", "m89", "m90", "m91"),
}  # fmt: skip
"""Mutants that need a modified schedule (`judges`) or another harness (`harnesses`)."""

_JUDGE_OF = {mutant: judge for judge, mutants in SHOWN_BY.items() for mutant in mutants}


def _under(model: str, *mutants: Mutant) -> tuple[Mutant, ...]:
    return tuple(replace(one, models=one.models or (model,), judge=_JUDGE_OF.get(one.id, one.judge)) for one in mutants)


ALL = (
    *_under("raft", *MUTANTS, *IN_OFFICES, *IN_CHANGES, *IN_CHANGES_OF_OFFICES),
    *_under("pbft", *pbft_mutants.MUTANTS),
    *_under("hotstuff", *hotstuff_mutants.MUTANTS),
    *_under("tendermint", *tendermint_mutants.MUTANTS),
    *office_mutants.MUTANTS,
    *occasion_mutants.MUTANTS,
    *_under("storage", *storage_mutants.MUTANTS),
    *_under("wire", *wire_mutants.MUTANTS),
    *_under("ledger", *ledger_mutants.MUTANTS),
)

BY_ID = {one.id: one for one in (*ALL, *CONTROLS, *REPORTED, *HELD_OUT)}
