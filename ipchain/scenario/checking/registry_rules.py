"""Check that the identity registry is linked to every ledger, and that no single office controls it (E610)."""

from collections.abc import Iterator, Mapping, Sequence

from ipchain.foundation.names import OfficeId
from ipchain.governance.constitution import KINDS, Constitution, DecisionKind, list_electorates_by_turn
from ipchain.governance.fit import count_offices_needed
from ipchain.governance.game import build_voting_game
from ipchain.scenario.reading.parsed import ParsedMapping, ProblemReport
from ipchain.scenario.sections.identities import list_registries
from ipchain.scenario.sections.ledgers import Ledger, LedgerLink, find_link_between


def check_registry(
    top: ParsedMapping, ledgers: Mapping[str, Ledger], links: Sequence[LedgerLink], report: ProblemReport
) -> None:
    """Report a second registry, a missing link and control by one office, each at the registry's `role` key."""
    ledger_blocks = top.get_mapping("ledgers")
    registries = list_registries(top)
    for name in registries:
        block = ledger_blocks.get_mapping(name) if ledger_blocks else None
        assert block is not None, name
        position = block.fields["role"].position
        if name != registries[0]:
            report.add("E408", position, f"'{registries[0]}' is the registry already", "remove one of the two roles")
            continue

        for peer in ledgers:
            if peer != name and find_link_between(links, name, peer) is None:
                message = f"no link joins the registry and '{peer}', so a revoked key would stay valid there"
                report.add("E610", position, message, f"add '- {{between: [{name}, {peer}]}}' under 'links'")

        if first_finding := next(_find_single_office_control(ledgers[name], ledgers, links), None):
            reason, remedy = first_finding
            report.add("E610", position, f"one office would control the registry: {reason}", remedy)


def _find_single_office_control(
    registry: Ledger, ledgers: Mapping[str, Ledger], links: Sequence[LedgerLink]
) -> Iterator[tuple[str, str]]:
    """Yield each way in which one office could control the registry, with its remedy."""
    consensus = registry.consensus
    constitution = registry.governance.constitution
    if consensus.protocol == "hub" or registry.quorum < 2:
        yield "it orders the entries alone", "give the registry four offices and 'consensus: pbft'"

    for link in links:
        signatures_needed = link.needed(consensus.protocol, len(link.list_signers(registry)))
        if registry.name in link.between and (link.signatures or link.notaries) and signatures_needed == 1:
            remedy = "remove 'signatures'" if link.signatures else "name three of its offices under 'notaries'"
            yield f"its signature is enough on '{link.id}'", remedy
        for kind, test in link.list_followed_decisions(registry.name):
            peer_constitution = ledgers[link.get_peer(registry.name)].governance.constitution
            if count_offices_needed(test, constitution.rule_for(kind), len(peer_constitution.members)) == 1:
                for office in _find_sole_deciders(peer_constitution, kind):
                    yield f"it follows what {office} decides alone", f"take '{kind}' out of 'follows'"

    for kind in KINDS:
        for office in _find_sole_deciders(constitution, kind):
            yield f"{office} decides alone", "give the registry 'governance: one-office-one-vote'"


def _find_sole_deciders(constitution: Constitution, kind: DecisionKind) -> Iterator[OfficeId]:
    """Yield the offices whose vote alone can carry a decision of this kind."""
    for electorate in list_electorates_by_turn(constitution, kind):
        game = build_voting_game(electorate)
        yield from (office for office in electorate.eligible_voters if game.is_winning((office,)))
