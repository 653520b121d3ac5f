"""A right's dealings as they stand once its owners have been corrected.

A correction counts as if the right owner had been entered from the start. So the later dealings are replayed with that
owner, and nobody grants more than they have. An assignment by a party without title has no effect. Whether good faith
saves its licences and pledges is unknown, as after a decision on the title (`overturned_deals`).

A court's order, or a decision on the title, begins a new chain: no correction reaches behind it.

Not here: who may correct what (`owner_correction`).
"""

from collections.abc import Collection, Iterator, Mapping, Sequence
from fractions import Fraction
from typing import Final, NamedTuple

from msgspec import Struct
from msgspec.structs import replace

from ipchain.foundation.names import Digest, OfficeId, PartyId, RightId
from ipchain.rights.actions import Assign, Correct, License, Pledge, Record
from ipchain.rights.legal_effects.deal_history import Shares, build_shares
from ipchain.rights.records.recorded_act import RecordedAct
from ipchain.rights.records.right import Right
from ipchain.rights.view import OwnerCorrectionView, Owners

_POSSIBLY_BINDING_REFUSALS: Final = frozenset({"", "licence-not-recordable"})
"""An accepted licence has no refusal, and one that the register does not record may bind all the same."""


class Acquisition(NamedTuple):
    """The entry by which `office` recorded a party as an owner.

    A filing or an import has no `position` and no `contract`.
    """

    entry: Digest
    office: OfficeId
    party: PartyId
    position: int | None
    contract: str = ""


class CorrectedDealings(Struct, frozen=True):
    """The `acts` that stand, with the owners that they should have had, and the `flaws` of the others by reference."""

    acts: list[RecordedAct]
    flaws: dict[str, str]
    corrections: list[OwnerCorrectionView]


class RecordedChain:
    """The dealings since the owners were last set otherwise than by an assignment. `shares` are those at its end.

    `filing` is the entry that named the first owners, with its office; None if the chain does not go back to it.
    """

    def __init__(self, right_id: RightId, first_owners: Owners, filing: tuple[Digest, OfficeId] | None) -> None:
        self.filing = filing
        self.shares = build_shares(first_owners)
        self.corrections: list[OwnerCorrectionView] = []
        self._right_id = right_id
        self._first_owners = first_owners
        self._acts: list[RecordedAct] = []
        self._flaws: dict[str, str] = {}

    def add(self, act: RecordedAct) -> None:
        """Append an executed dealing, or carry out an accepted correction."""
        action = act.action
        if isinstance(action, Correct):
            candidates = self.list_acquisitions(action, act.contract)
            acquisition = next((candidate for candidate in candidates if candidate.office == act.register), None)
            if acquisition is not None and not act.refusal:
                self.correct(acquisition, PartyId(action.value), act)
            return

        self._acts.append(act)
        if sale := self.find_transfer(act):
            _move_share(self.shares, sale, Fraction(sale.share_numerator, sale.share_denominator))

    def find_transfer(self, act: RecordedAct) -> Assign | None:
        """Return the act's assignment if it changed the owners of this right, or split this right off."""
        if not isinstance(act.action, Assign) or act.refusal:
            return None
        return None if act.splits_off_other_than(self._right_id) else act.action

    def list_acquisitions(self, request: Correct, contract: str = "") -> list[Acquisition]:
        """List the acquisitions that a correction may mean, the newest first. `contract` limits the assignments."""
        acquisitions: list[Acquisition] = []
        if self.filing is not None:
            acquisitions += (Acquisition(*self.filing, PartyId(party), None) for party, _, _ in self._first_owners)
        for index, act in enumerate(self._acts):
            sale = self.find_transfer(act)
            if sale and contract in {"", act.contract} and self._flaws.get(act.reference) != "sale-struck-out":
                acquisitions.append(Acquisition(act.entry, act.register, sale.assignee, index, act.contract))
        return [
            acquisition
            for acquisition in reversed(acquisitions)
            if request.entry in {"", acquisition.entry.hex()} and request.in_place_of in {"", acquisition.party}
        ]

    def list_divisions_since(self, acquisition: Acquisition) -> list[RightId]:
        """List the rights that were split off after this acquisition, and so have inherited it."""
        later_acts = self._acts[acquisition.position or 0 :]
        return [RightId(act.divided_right) for act in later_acts if act.divided_right and not self.find_transfer(act)]

    def may_await_recordal(self, office: OfficeId) -> bool:
        """Return False if every assignment that another register entered since this office's recordal is struck out."""
        has_struck_sale = False
        for act in reversed(self._acts):
            if act.refusal:
                continue
            if isinstance(act.action, Record) and act.register == office:
                return not has_struck_sale
            if isinstance(act.action, Assign) and act.register != office:
                if self._flaws.get(act.reference) != "sale-struck-out":
                    return True
                has_struck_sale = True
        return not has_struck_sale or self.filing is None

    def correct(self, acquisition: Acquisition, owner: PartyId, act: RecordedAct | None = None) -> None:
        """Put the owner in the place of the party that was entered, and trace the shares again."""
        if acquisition.position is None:
            self._first_owners = tuple(
                (owner if party == acquisition.party else party, numerator, denominator)
                for party, numerator, denominator in self._first_owners
            )
        else:
            assignment = self._acts[acquisition.position]
            self._acts[acquisition.position] = replace(assignment, action=replace(assignment.action, assignee=owner))

        self.shares, _, self._flaws = self._replay()
        if act is not None:
            view = OwnerCorrectionView(
                office=act.register,
                reference=act.reference,
                day=act.executed_on,
                corrected_entry=acquisition.entry.hex(),
                wrong_owner=acquisition.party,
                owner=owner,
            )
            self.corrections.append(view)

    def build_dealings(self) -> CorrectedDealings:
        """Return the chain's dealings with its corrections applied."""
        if not self.corrections:
            return CorrectedDealings(self._acts, {}, [])
        _, acts, flaws = self._replay()
        return CorrectedDealings(acts, flaws, self.corrections)

    def _replay(self) -> tuple[Shares, list[RecordedAct], dict[str, str]]:
        """Replay the dealings from the first owners. Return the final shares, the acts that stand, and the flaws."""
        shares = build_shares(())
        for party, numerator, denominator in self._first_owners:
            shares[PartyId(party)] += Fraction(numerator, denominator)

        standing_acts = []
        flaws = {}
        contested_licensees: set[PartyId] = set()
        for act in self._acts:
            corrected_act = replace(act, owners=_list_owners(shares))
            action = act.action
            if sale := self.find_transfer(act):
                sold_share = Fraction(sale.share_numerator, sale.share_denominator)
                passed_share = min(sold_share, shares[sale.assignor])
                if not passed_share or sale.assignor == sale.assignee:
                    flaws[act.reference] = "sale-struck-out"
                    continue
                if passed_share < sold_share:
                    flaws[act.reference] = "grantor-corrected"
                _move_share(shares, sale, passed_share)
                numerator, denominator = passed_share.as_integer_ratio()
                passed_sale = replace(sale, share_numerator=numerator, share_denominator=denominator)
                corrected_act = replace(corrected_act, action=passed_sale)
            elif isinstance(action, License | Pledge) and act.refusal in _POSSIBLY_BINDING_REFUSALS:
                grantor = action.licensor if isinstance(action, License) else action.by
                recorded_share = build_shares(act.owners)[grantor]
                is_sublicence_in_doubt = not recorded_share and grantor in contested_licensees
                if shares[grantor] < recorded_share or is_sublicence_in_doubt:
                    flaws[act.reference] = "grantor-corrected"
                    if isinstance(action, License):
                        contested_licensees.add(action.licensee)
                    continue
            standing_acts.append(corrected_act)
        return shares, standing_acts, flaws


def build_chains(right: Right, acts: Sequence[RecordedAct]) -> list[RecordedChain]:
    """Split a right's dealings into chains. The last one leads to the present owners.

    For a division, `acts` begin with those of its parent, up to the one that split it off.
    """
    present_owners = right.title.list_owners()
    chains = [RecordedChain(right.id, acts[0].owners if acts else present_owners, _find_filing(right))]
    has_decision = bool(list_title_claimants(right))

    def continue_with(owners: Owners) -> None:
        if build_shares(owners) != build_shares(_list_owners(chains[-1].shares)):
            chains.append(RecordedChain(right.id, owners, None))

    for act in acts:
        # A licence or pledge from another ledger may name outdated owners, which alone proves no change of title.
        if has_decision or (isinstance(act.action, Assign | Correct) and not act.refusal):
            continue_with(act.owners)
        chain = chains[-1]
        chain.add(act)
        sale = chain.find_transfer(act)
        if sale and sale.ordered:
            chains.append(RecordedChain(right.id, _list_owners(chain.shares), None))
    continue_with(present_owners)
    return chains


def apply_corrections(right: Right, acts: Sequence[RecordedAct]) -> CorrectedDealings:
    """Apply the corrections among a right's dealings. `acts` are as in `build_chains`."""
    corrected = CorrectedDealings([], {}, [])
    for chain in build_chains(right, acts):
        dealings = chain.build_dealings()
        corrected.acts.extend(dealings.acts)
        corrected.flaws.update(dealings.flaws)
        corrected.corrections.extend(dealings.corrections)
    return corrected


def list_contested_grants(acts: Sequence[RecordedAct], flaws: Mapping[str, str]) -> Iterator[tuple[str, PartyId]]:
    """Yield "licence" or "pledge" with the grantee, for each such act that has one of these flaws."""
    for act in acts:
        if act.reference in flaws and isinstance(act.action, License):
            yield "licence", act.action.licensee
        elif act.reference in flaws and isinstance(act.action, Pledge):
            yield "pledge", act.action.to


def list_title_claimants(right: Right, ignored_decisions: Collection[Digest] = ()) -> set[PartyId]:
    """List the parties whose claim to the title was upheld, for all goods or some."""
    challenges = (challenge for challenge in right.items.challenges if challenge.decision not in ignored_decisions)
    return {challenge.by for challenge in challenges if challenge.ground == "title" and challenge.is_upheld}


def _find_filing(right: Right) -> tuple[Digest, OfficeId]:
    """Find the entry that named the first owners, and its office. It may be on another ledger."""
    first_entry = right.history[0]
    if right.cross_ledger is not None and right.cross_ledger.filing_entry != first_entry.entry:
        return right.cross_ledger.filing_entry, right.origin
    return first_entry.entry, first_entry.office


def _move_share(shares: Shares, sale: Assign, share: Fraction) -> None:
    shares[sale.assignor] -= share
    shares[sale.assignee] += share


def _list_owners(shares: Shares) -> Owners:
    return tuple((party, *share.as_integer_ratio()) for party, share in shares.items() if share)
