"""Execute a scenario's legal steps directly on the registers, without consensus, network or keys.

Each entry is a block of its own. Certificates are not issued, and deposited texts are not handed out.
"""

from collections.abc import Sequence

from ipchain.foundation.encoding import encode
from ipchain.foundation.names import Height, OfficeId
from ipchain.identity.confidential import IdealCiphers
from ipchain.ledger.transaction import SignedTransaction, Transaction
from ipchain.office.confidential_request import ConfidentialRequest, DepositRequest, seal_confidential_request
from ipchain.office.state import Request, encode_request
from ipchain.rights.office_law.calendar import add_term
from ipchain.rights.office_law.law import build_office_laws
from ipchain.rights.records.receipt import Receipt
from ipchain.rights.register import Registers
from ipchain.scenario.model import Scenario
from ipchain.scenario.sections.steps import STEP_VERBS, Certify, Jump, Step, build_step_request


class StandaloneRegisters:
    """The registers of a scenario, and its calendar. The offices in `answering` answer each designation at once."""

    def __init__(self, scenario: Scenario, answering: Sequence[OfficeId]) -> None:
        profiles = {office.code: office.legal for office in scenario.offices}
        self.laws = build_office_laws(profiles)
        self.registers = Registers(profiles, {}, self.laws, scenario.courts)
        self.today = scenario.calendar
        self.executed_entries: list[tuple[SignedTransaction, Receipt]] = []
        self._answering_offices = answering

    def execute_step(self, step: Step) -> None:
        """Move the calendar, or execute the entry of a step and the answers that it calls for."""
        act = step.act
        if isinstance(act, Jump):
            self.today = act.to or add_term(self.today, act.by)
        elif STEP_VERBS[step.verb].build_action is not None or (isinstance(act, Certify) and act.goods):
            request = build_step_request(step, act)
            if isinstance(request, DepositRequest):
                request = seal_confidential_request(request, step.id, IdealCiphers(0, ()).create_cipher(step.office))
            self.execute(step.office, step.id, request)

        if step.verb not in {"extend", "assign", "decide"}:
            return
        for office in self._answering_offices:
            for right in self.registers.list_unanswered_designations(office):
                self.execute(office, "", self.registers.build_required_answer(office, right))

    def execute(self, office: OfficeId, reference: str, request: Request | ConfidentialRequest) -> None:
        """Execute one request of this office today."""
        number = len(self.executed_entries) + 1
        body = encode(Transaction(office, number, self.today.toordinal(), reference, *encode_request(request)))
        entry = SignedTransaction(body, bytes(64))
        self.executed_entries.append((entry, self.registers.execute(Height(number), 0, entry)))
