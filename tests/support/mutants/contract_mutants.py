"""Contracts that take effect twice. `tests/analysis/checkers/test_contract_once.py` has a story that shows each."""

from msgspec.structs import replace

from ipchain.rights.actions import Assign, License, Pay
from ipchain.rights.dealings import across_divisions, contracts
from ipchain.scenario.driver.client_retries import ClientRetries
from tests.support.mutants.mutant import Mutant, around, put


def _never_match(act_type):
    def make(identify):
        return lambda request: request.case.at.entry.hex() if isinstance(request.act, act_type) else identify(request)

    return around(contracts, "identify_contract", make)


def _divide_again(_right, request, _recordals, apply_rule):
    parent = request.family[0]
    return apply_rule(replace(request.act, right=parent.id, part_of=parent.nice_classes[:1]), request.case, parent)


def _drop_identities(patches):
    patches.setattr(ClientRetries, "identify_request", lambda _self, _office, _reference, request: request)
    patches.setattr(ClientRetries, "_can_go_elsewhere", lambda *_: True)


def _build_mutant(name, mistake, plant):
    return Mutant(name, mistake, "own", ("contract-once",), plant)


DOUBLE_SHARE = _build_mutant("CO1", "each recordal of a sale passes its share", _never_match(Assign))
DOUBLE_ROYALTY = _build_mutant("CO2", "each recordal of a licence adds its royalty", _never_match(License))
DOUBLE_PAYMENT = _build_mutant("CO3", "a payment counts at each office", _never_match(Pay))
SECOND_DIVISION = _build_mutant(
    "CO4", "a recordal divides the right", put(across_divisions, "record_assignment_on", _divide_again)
)
REVIVAL = _build_mutant("CO5", "an ended contract is recorded again", put(contracts, "has_ended", lambda *_: False))
NO_IDENTITY = _build_mutant("CO6", "a client resubmits without the contract's identity", _drop_identities)
