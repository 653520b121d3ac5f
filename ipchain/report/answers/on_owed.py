"""Answers which fees and royalties a party owes."""

from datetime import date

from ipchain.report.answers import (
    duties,
)
from ipchain.report.answers.legal_names import name_all, name_place
from ipchain.report.answers.missing_law import explain_missing_facts, find_missing_for_royalty
from ipchain.report.answers.model import QuestionReply
from ipchain.report.answers.reply_parts import find_steps_that_changed, reply_without_right
from ipchain.rights.legal_effects.dealing_law import merge_missing_facts
from ipchain.rights.records.licences import clip_sublicences
from ipchain.rights.records.right import Right
from ipchain.scenario.sections.questions import Question
from ipchain.scenario.sections.steps import License
from ipchain.sentences.amounts import format_currency_amount
from ipchain.sentences.clauses import (
    format_date,
    join_clauses,
    join_with_and,
    question_clause,
)
from ipchain.sentences.sentence import Section, Sentence
from ipchain.simulator.facts.run_facts import RunFacts


def answer_owed(run: RunFacts, question: Question) -> QuestionReply:
    """Answer which fees and royalties a party owes, on one right or on all.

    In the value, `owes` lists creditor, amount (null if unknown) and currency; `overpaid` lists amount and currency.
    """
    question_text = question_clause(
        "owed" if question.right else "owed-all",
        party=run.names.party(question.by),
        right=run.names.right(question.right),
        day=format_date(run.end_date),
    )
    requested_ids = [question.right] if question.right else list(run.law.state.rights)
    if not run.law.state.is_known or any(right_id not in run.law.state.rights for right_id in requested_ids):
        return reply_without_right(run, question, question_text)

    right_ids = dict.fromkeys(right.id for right_id in requested_ids for right in run.law.list_with_divisions(right_id))
    accounts = [
        account
        for right_id in right_ids
        for account in run.law.state.list_accounts(right_id)
        if question.by in account.debtors
    ]
    missing_by_account = {account: find_missing_for_royalty(run, account) for account in accounts}
    standings = {account: duties.find_unknown_standings(run, account) for account in accounts}
    known_accounts = [account for account in accounts if not (missing_by_account[account] or standings[account])]
    debts: list[tuple[str, int | None, str]] = []
    for account in accounts:
        act = run.steps[account.reference].act if account.reference in run.steps else None
        if missing_by_account[account] and isinstance(act, License):
            debts.append((act.licensor, None, account.currency))
        elif standings[account]:
            debts += ((creditor, None, account.currency) for creditor, _ in account.owed)
        else:
            debts += ((creditor, amount, account.currency) for creditor, amount in account.owed if amount != 0)
    overpayments = [(account.overpaid, account.currency) for account in known_accounts if account.overpaid]
    value = {"owes": list(map(list, debts)), "overpaid": list(map(list, overpayments))}

    debt_clauses = [_describe_debt(run, *debt) for debt in debts]
    clauses = [join_with_and(debt_clauses) if debts else question_clause("nothing")]
    clauses += [
        question_clause("overpaid", amount=format_currency_amount(amount, currency))
        for amount, currency in overpayments
    ]

    step_ids = [account.reference for account in accounts if account.reference in run.steps]
    for right_id in right_ids:
        changing_ids = find_steps_that_changed(run, right_id, _get_payments_and_royalty_ends)
        step_ids += [step_id for step_id in changing_ids if run.steps[step_id].verb != "register"]

    facts_of_statuses = (standing.missing_facts for account in accounts for standing in standings[account].values())
    missing_facts = merge_missing_facts(*missing_by_account.values(), *facts_of_statuses)
    grounds = (*explain_missing_facts(run, missing_facts), *duties.explain_debt(run, known_accounts))
    if offices := [office for account in accounts for office in standings[account]]:
        grounds = (Section("law-effects")("status-unknown", places=name_all(run, name_place, offices)), *grounds)
    answer = join_clauses(clauses) if accounts else question_clause("nothing-played")
    return QuestionReply(question_text, value, answer, grounds, tuple(dict.fromkeys(step_ids)), {}, missing_facts)


def _describe_debt(run: RunFacts, creditor: str, amount: int | None, currency: str) -> Sentence:
    creditor_name = run.names.office(creditor) if creditor in run.all_profiles else run.names.party(creditor)
    key = "debt" if amount else "debt-unknown"
    return question_clause(key, amount=format_currency_amount(amount or 0, currency), to=creditor_name)


def _get_payments_and_royalty_ends(right: Right, _day: date) -> object:
    royalty_licences = {duty.royalty.licence for duty in right.items.duties if duty.royalty}
    royalty_ends = [licence.until for licence in clip_sublicences(right.licences) if licence.entry in royalty_licences]
    return right.items.payments, royalty_ends
