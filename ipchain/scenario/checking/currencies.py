"""Checks that each payment, and each expectation of an amount owed, is in the currency of its fee or royalty."""

from collections.abc import Collection

from ipchain.rights.maintenance.duties import CURRENCY
from ipchain.rights.records.items import ROYALTY
from ipchain.scenario.model import Scenario
from ipchain.scenario.reading.parsed import ParsedMapping, ParsedScalar, ProblemReport
from ipchain.scenario.sections.steps import License
from ipchain.scenario.yaml.money import Money


def check_currencies(scenario: Scenario, top: ParsedMapping, report: ProblemReport) -> None:
    """Report an amount in the wrong currency, and the payment of a royalty that no licence requires."""
    office_currencies = {}
    for profile in scenario.offices:
        if fact := profile.legal.fact(CURRENCY):
            office_currencies[str(profile.code)] = fact.value

    royalties_by_right: dict[str, list[tuple[str, str]]] = {}  # (licensee, currency)
    currencies_by_licensee: dict[str, list[str]] = {}
    for step in scenario.steps:
        act = step.act
        if isinstance(act, License) and act.royalty is not None:
            currency = act.royalty.amount.currency
            royalties_by_right.setdefault(act.right.partition("/")[0], []).append((act.licensee, currency))
            currencies_by_licensee.setdefault(act.licensee, []).append(currency)

    for step_block in top.blocks("steps"):
        payment = step_block.get_mapping("pay")
        if payment is None:
            continue
        office = payment.get("at_office", str) or ""
        if payment.get("for", str) == ROYALTY:
            _check_royalty_payment(payment, royalties_by_right, report)
        elif office in office_currencies:
            _check_currency(payment.get_scalar("amount"), [office_currencies[office]], office, report)

    parties = {party.id for party in scenario.parties}
    for expectation in top.blocks("expect"):
        owed = expectation.get_mapping("owed")
        if owed is None:
            continue
        creditor = owed.get("to", str) or ""
        debtor = owed.get("by", str) or ""
        if creditor in office_currencies:
            _check_currency(owed.get_scalar("exactly"), [office_currencies[creditor]], creditor, report)
        elif creditor in parties:
            _check_currency(owed.get_scalar("exactly"), currencies_by_licensee.get(debtor, ()), "the licence", report)


def _check_royalty_payment(
    payment: ParsedMapping, royalties_by_right: dict[str, list[tuple[str, str]]], report: ProblemReport
) -> None:
    right = payment.get("right", str) or ""
    payer = payment.get("by", str) or ""
    royalties = royalties_by_right.get(right.partition("/")[0], ())
    currencies = [currency for licensee, currency in royalties if not payer or payer == licensee]
    if currencies:
        _check_currency(payment.get_scalar("amount"), currencies, "the licence", report)
        return

    to_payer = f" to {payer}" if payer else ""
    message = f"no licence of '{right}'{to_payer} has a royalty on this ledger"
    note = "the licensee pays where the step 'license' says 'royalty: {amount: 1000 USD, every: 3 months}'"
    report.add("E209", payment.fields["for"].position, message, note)


def _check_currency(
    amount: ParsedScalar | None, currencies: Collection[str], creditor: str, report: ProblemReport
) -> None:
    """Report an amount that is in none of these currencies. If none are known, any currency passes."""
    if amount is None or not isinstance(amount.value, Money):
        return
    if currencies and amount.value.currency not in currencies:
        expected = " or ".join(dict.fromkeys(currencies))
        message = f"this amount is in {amount.value.currency}, and {creditor} asks for {expected}"
        report.add("E209", amount.position, message, f"write the amount in {expected}: the ledger converts no money")
