"""Warnings about motions that leave a link too few signers, or release a title too early."""

from collections.abc import Iterator
from dataclasses import replace

from msgspec import structs

from ipchain.governance.motions import AdmitOffice, Content, ExpelOffice
from ipchain.names import Micros, OfficeId
from ipchain.problems import has_errors
from ipchain.rights import clauses
from ipchain.rights.legal_profile import Term
from ipchain.scenario.describing.vote_forecast import forecast_votes
from ipchain.scenario.model import Scenario
from ipchain.scenario.parts import ledgers_of
from ipchain.scenario.reading.figures import format_duration
from ipchain.scenario.reading.parsed import ParsedMapping, ProblemReport
from ipchain.scenario.sections.ledgers import Ledger, LedgerLink
from ipchain.scenario.sections.link_motions import change_of, drafted
from ipchain.scenario.sections.steps import Jump, Move, Propose, Step
from ipchain.sentences.amounts import format_count

Adopted = tuple[Micros, Step, Content]
Warned = tuple[Step, str, str, str]
"""The step, the code, what is wrong, and the advice."""


def advise_on_links(top: ParsedMapping, scenario: Scenario, report: ProblemReport) -> None:
    """Warn by the ballots of the file, as if nothing were late."""
    if has_errors(report.problems) or not any(isinstance(step.act, Propose) for step in scenario.steps):
        return
    adopted = sorted(_adopted(scenario), key=lambda one: one[0])
    found = list(_early_releases(scenario, adopted))
    for link in scenario.links:
        for sender in (one for one in scenario.ledgers if one.name in link.between):
            found += _too_few(link, sender, adopted, drops_notaries=clauses.SHARED_RECORDS.is_in(scenario.law))
    blocks = dict(zip((step.id for step in scenario.steps), top.blocks("steps"), strict=True))
    for step, code, said, note in found:
        report.add(code, blocks[step.id].key_positions["propose"], said, "", note)


def _adopted(scenario: Scenario) -> Iterator[Adopted]:
    """A ledger's forecast has the steps of the others as idle ones, because its own may wait for them."""
    steps = {step.id: step for step in scenario.steps}
    for part in ledgers_of(scenario):
        seen = (one if one.ledger == part.ledger else structs.replace(one, act=Jump(Term())) for one in scenario.steps)
        for poll in forecast_votes(replace(part, steps=tuple(seen))).polls:
            if poll.status == "adopted" and poll.decided_at is not None:
                yield poll.decided_at, steps[poll.motion.name], poll.motion.content


def _too_few(link: LedgerLink, sender: Ledger, adopted: list[Adopted], *, drops_notaries: bool) -> Iterator[Warned]:
    members, notaries = set(sender.consensus.members), link.signers_of(sender)
    non_validators = sender.governance.constitution.non_validators
    expelled: set[OfficeId] = set()
    asked, had_enough, receiver = 0, True, link.peer_of(sender.name)
    for _, step, content in adopted:
        change, is_own = change_of(content), step.ledger == sender.name
        if is_own and isinstance(content, ExpelOffice):
            members.discard(content.office)
            expelled.add(content.office)
            if link.notaries and content.office in notaries and not drops_notaries:
                said = f"under this edition of the law, {content.office} stays a notary of '{link.id}'"
                yield step, "W619", said, "Write 'law: 2027-01'."
        elif is_own and isinstance(content, AdmitOffice):
            members.add(content.office)
            expelled.discard(content.office)
        elif change and change.link == link.id:
            notaries = (is_own and change.notaries) or notaries
            asked = (not is_own and change.signatures) or asked
        count = len(set(notaries) - expelled if link.notaries else members.difference(non_validators))
        needed = asked or link.needed(sender.consensus.model, max(1, count))
        if had_enough and count < needed:
            said = f"after '{step.id}', '{link.id}' needs {format_count(needed, 'signature')} of '{sender.name}', "
            remedy = f"'{receiver}' ask for fewer 'signatures'" if count else f"'{sender.name}' name other 'notaries'"
            note = f"Nothing will cross. Before it, let {remedy} by an 'upgrade' with 'link: {link.id}'."
            yield step, "W619", f"{said}which has {format_count(count, 'signer')}", note
        had_enough = count >= needed


def _early_releases(scenario: Scenario, adopted: list[Adopted]) -> Iterator[Warned]:
    steps = {step.id: step for step in scenario.steps}
    seats = {ledger.name: ledger.offices for ledger in scenario.ledgers}
    for at, step, content in adopted:
        key, name = drafted(content)
        move = steps.get(name) if key == "releases" else None
        if move is None or not isinstance(move.act, Move):
            continue
        links = (one for one in scenario.links if move.ledger in one.between)
        link = next(one for one in links if move.act.to_office in seats[one.peer_of(move.ledger)])
        if at < (expiry := (move.at_us or 0) + link.expires_us):
            result = "it will be refused" if clauses.SHARED_RECORDS.is_in(scenario.law) else "there may be two titles"
            said = f"'{step.id}' releases a title whose packet can still arrive, so {result}"
            yield step, "W620", said, f"The packet of '{name}' is valid at least until {format_duration(expiry)}."
