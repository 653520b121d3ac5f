"""Reads a right and its dealings as if one office were alone, so that the ordinary law can rank them (`own_register`).

The reading has the office's own entries in ledger order. Then come the contracts that cover its country, but were
requested only elsewhere: they are *unrecorded*, and count like dealings whose entry is pending (`pending_dealings`).
What another office refused for a reason of its own register counts too.

A buyer who is not on the register can resell. The office refuses that resale, for the gap in its chain of title, but
the contract passes whatever the buyer had in law (for Germany, MarkenG s. 27(1) and 28(1): the register is only a
presumption). So it counts as unrecorded as well.

Rights get *local names*, because only a division of this office's classes is a division here.

Not here: the title of unrecorded contracts (`unrecorded_contracts`), and the views built from it (`own_views`).
"""

from collections import defaultdict
from collections.abc import Mapping, Sequence
from datetime import date

from msgspec import Struct
from msgspec.structs import replace

from ipchain.foundation.names import Digest, PartyId, RightId
from ipchain.rights.actions import OWNER_FIELD, Answer, Assign, Challenge, Correct, Extend, License, Pledge
from ipchain.rights.dealings.divisions import get_grantor
from ipchain.rights.legal_effects.deal_history import build_shares
from ipchain.rights.legal_effects.legal_effect import INTERNATIONAL_BUREAU
from ipchain.rights.legal_effects.shared_notice import add_publication_days
from ipchain.rights.legal_effects.shared_recordal import accepts_shared_entries, counts_as_recordal, find_first_recordal
from ipchain.rights.office_law import clauses
from ipchain.rights.office_law.calendar import LAST_DAY
from ipchain.rights.office_law.legal_profile import LegalProfile
from ipchain.rights.records.family import RightLookup, walk_family
from ipchain.rights.records.items import Challenge as ChallengeItem
from ipchain.rights.records.licences import goods_overlap
from ipchain.rights.records.recorded_act import RecordedAct, Transfer
from ipchain.rights.records.right import Right
from ipchain.rights.separate_registers.own_divisions import Dealing
from ipchain.rights.separate_registers.unrecorded_changes import (
    correct_assignee,
    map_corrected_assignees,
    settles_title,
)
from ipchain.rights.separate_registers.unrecorded_contracts import (
    add_unrecorded_licences,
    judge_unrecorded,
    mark_as_unrecorded,
)
from ipchain.rights.view import Owners


class OwnReading(Struct, frozen=True):
    """The `rights` of one family by their local names, and their `acts`, as one office's law has to rank them.

    `stored_names` gives the name on the ledger for each local one. An act has the reference of its written request.
    By that reference, `requests` are all that share its effect, and `flaws` has the contracts that a decision undid.
    `sources` are the references of the requests that were read. `local_entries` maps the entries of a contract to this
    register's, in hexadecimal.
    """

    rights: Mapping[RightId, Right]
    acts: Sequence[RecordedAct]
    stored_names: Mapping[RightId, RightId]
    requests: Mapping[str, Sequence[str]]
    sources: Mapping[str, str]
    flaws: Mapping[str, str]
    local_entries: Mapping[str, str]

    def find_local_name(self, stored_name: RightId) -> RightId | None:
        """Find the local name of a right. None if this office has never had it."""
        return next((name for name, stored in self.stored_names.items() if stored == stored_name), None)


def read_own_register(
    acts: Sequence[RecordedAct], name: RightId, find_right: RightLookup, profile: LegalProfile
) -> OwnReading:
    """Read the family of a right for the profile's office. `acts` are the family's, in ledger order."""
    family = {right.id: right for right in walk_family(RightId(name.partition("/")[0]), find_right)}
    if name not in family:  # an imported right may have the name of a division
        family = {right.id: right for right in walk_family(name, find_right)}
    family_acts = [act for act in acts if act.action.right in family]
    if profile.has(clauses.BARRED_REQUEST):
        family_acts = _match_barred_requests(family_acts)
    return _Reader(add_publication_days(family_acts, profile, ()), family, profile).read()


def _match_barred_requests(acts: Sequence[RecordedAct]) -> list[RecordedAct]:
    """Give the request of an office that may not write its contract. The ledger refuses it before it matches one."""
    contracts = {_get_written_reference(act): act.contract for act in acts if act.contract and act.reference}
    matched_acts = []
    for act in acts:
        contract = contracts.get(_get_written_reference(act)) if act.refusal == "office-suspended" else None
        matched_acts.append(replace(act, contract=contract) if contract else act)
    return matched_acts


def _has_same_parties(first: RecordedAct, second: RecordedAct) -> bool:
    """Return whether both acts are assignments by one seller to one buyer."""
    if not isinstance(first.action, Assign) or not isinstance(second.action, Assign):
        return False
    return (first.action.assignor, first.action.assignee) == (second.action.assignor, second.action.assignee)


class _Reader:
    def __init__(self, acts: Sequence[RecordedAct], family: Mapping[RightId, Right], profile: LegalProfile) -> None:
        self._acts = acts
        self._family = family
        self._profile = profile
        self._office = profile.office
        self._is_designation = any(not right.is_national_at(profile.office) for right in family.values())

        self._places = {act.entry: place for place, act in enumerate(acts)}
        self._requests: dict[str, list[RecordedAct]] = {}
        self._recorded_at: dict[str, int] = {}
        """For each contract that this register has entered, the place of that entry."""
        self._former_owners: defaultdict[RightId, list[tuple[int, Owners]]] = defaultdict(list)
        for place, act in enumerate(acts):
            self._requests.setdefault(act.contract_key, []).append(act)
            for transfer in self._list_own_transfers(act):
                self._recorded_at.setdefault(self._find_source(transfer, act).contract_key, place)
                self._former_owners[transfer.right].append((place, transfer.owners))
            if isinstance(act.action, License | Pledge) and not act.refusal and self._is_own_request(act):
                self._recorded_at.setdefault(act.contract_key, place)
        self._corrected_assignees = map_corrected_assignees(acts)
        self._requested_keys = {act.contract_key for act in acts if self._is_own_request(act)}

        self._root = next(iter(family))
        self._local_names = {self._root: self._root}
        """By stored name, for the rights that have this office's part at the present place in the ledger."""
        self._classes = {self._root: set(family[self._root].nice_classes)}
        self._departures: dict[RightId, tuple[RightId, date]] = {}
        """For each right that this office's part has left by a sale: its local name then, and the day."""

        self._entries: list[RecordedAct] = []
        self._unrecorded: dict[str, RecordedAct] = {}
        self._read_keys: set[str] = set()
        self._refused_keys: set[str] = set()
        self._undone_keys: set[str] = set()
        self._last_sales: dict[PartyId, list[Transfer]] = {}
        """By seller, the transfers of its last sale in this register."""
        self._adopted_awards: dict[Digest, Digest] = {}
        self._recorded_rights: dict[Digest, set[str]] = {}
        """For each change that a `record` entered, the rights that it reached and their later divisions."""

    def read(self) -> OwnReading:
        """Build the reading."""
        for place, act in enumerate(self._acts):
            self._read_act(place, act)

        stored_names = {local: stored for stored, local in self._local_names.items()}
        rights = {local: self._build_right(local, self._family[stored]) for local, stored in stored_names.items()}
        contracts = [self._localise(act, self._find_holder(act)) for act in self._unrecorded.values()]
        unrecorded = judge_unrecorded(contracts, self._entries, rights)
        acts = [*self._entries, *unrecorded]
        rights = {
            name: add_unrecorded_licences(right, acts, self._acts, self._family.values(), self._profile)
            for name, right in rights.items()
        }

        local_entries = {
            request.entry.hex(): act.entry.hex()
            for act in self._entries
            if isinstance(act.action, Assign) and not act.refusal
            for request in self._requests.get(act.contract_key, ())
        }
        return self._name_contracts(OwnReading(rights, acts, stored_names, {}, {}, {}, local_entries))

    # ---- whose entry is it -----------------------------------------------------------------------

    def _list_own_transfers(self, act: RecordedAct) -> list[Transfer]:
        return [transfer for transfer in act.transfers if self._office in transfer.offices]

    def _find_source(self, transfer: Transfer, act: RecordedAct) -> RecordedAct:
        place = self._places.get(transfer.source)
        return act if place is None else self._acts[place]

    def _covers(self, act: RecordedAct) -> bool:
        """Return whether a dealing is made for this office's country."""
        action = act.action
        if isinstance(action, License):
            return act.is_licence_for(self._office)
        if isinstance(action, Assign):
            return self._office in (action.territory or dict(act.coverage) or (act.register,))
        return isinstance(action, Pledge) and act.register == self._office

    def _is_own_request(self, act: RecordedAct) -> bool:
        """Return whether a dealing was submitted to a register that counts here."""
        action = act.action
        if isinstance(action, Assign) and act.transfers:
            return bool(self._list_own_transfers(act))
        if isinstance(action, Assign) and act.register == self._office:
            return self._office in (action.territory or (self._office,))
        if not self._covers(act):
            return False
        is_shared = isinstance(action, License) and not act.refusal and accepts_shared_entries(self._profile)
        is_international = act.register == INTERNATIONAL_BUREAU and self._is_designation
        return act.register == self._office or is_international or is_shared

    # ---- the entries, in ledger order ------------------------------------------------------------

    def _read_act(self, place: int, act: RecordedAct) -> None:
        action = act.action
        if not act.refusal and not act.pending_on and settles_title(act, self._office):
            self._settle_unrecorded(act)

        if isinstance(action, Extend | Answer):
            self._read_filing(place, act)
        elif transfers := self._list_own_transfers(act):
            for transfer in transfers:
                self._read_transfer(place, act, transfer)
                seller = get_grantor(self._find_source(transfer, act).action)
                self._last_sales[seller] = [other for other in transfers if other.source == transfer.source]
        elif self._is_own_request(act):
            self._read_own_request(place, act)
        elif isinstance(action, Assign | License):
            self._read_foreign_request(place, act)

    def _read_filing(self, place: int, act: RecordedAct) -> None:
        action = act.action
        is_own = self._office in action.to if isinstance(action, Extend) else act.register == self._office
        if not is_own:
            return
        if action.right not in self._local_names and not act.refusal:
            name = RightId(f"{self._root}~{len(self._classes)}")
            self._local_names[action.right] = name
            self._classes[name] = set(self._family[action.right].nice_classes)
        name = self._local_names.get(action.right, self._root)
        self._entries.append(replace(act, action=replace(action, right=name), ledger_order=(place, place)))

    def _read_transfer(self, place: int, act: RecordedAct, transfer: Transfer) -> None:
        """Read a change of owner in this register. One that a `record` entered reads as if it was requested here."""
        source = self._find_source(transfer, act)
        name = self._local_names.get(transfer.right) or self._find_holder(source)
        entry = replace(act, action=source.action, owners=transfer.owners, divided_right="")
        right = self._family[act.action.right]
        if isinstance(source.action, Correct):
            entry = self._point_to_own_entry(entry, source.action)
        elif source is not act:
            entry = replace(source, entry=act.entry, register=act.register, owners=transfer.owners, divided_right="")
            entry = replace(entry, requested_on=act.requested_on, executed_on=act.executed_on, days=act.days)
            entry = replace(entry, pending_on=act.pending_on)
            self._adopted_awards[source.entry] = act.entry
            self._recorded_rights[source.entry] = {transfer.right}
            if isinstance(source.action, Assign):
                entry = replace(entry, action=replace(self._find_corrected_sale(source, place), ordered=False))
        elif not isinstance(source.action, Assign | Challenge):
            return  # a pending `record` of a change that the ledger does not have yet
        elif act.register != self._office and counts_as_recordal(act.action, act.register, right, self._profile):
            recordal = find_first_recordal(act, self._requests[act.contract_key], right, self._profile)
            entry = replace(entry, register=recordal.register, days=recordal.days)

        division = RightId(transfer.division)
        for names in self._recorded_rights.values():
            if division and transfer.right in names:
                names.add(division)
        if self._office in transfer.moved_offices:
            self._departures[transfer.right] = (name, act.executed_on)
            self._local_names.pop(transfer.right, None)
            self._local_names[division] = name
        elif division:
            entry = replace(entry, divided_right=self._divide(name, division))
        elif self._is_divided_elsewhere(transfer.right):
            entry = replace(entry, owners=())  # it is no link in the chain of title of the right that is left
        self._entries.append(self._localise(self._date_by_contract(entry, place, is_copy=source is act), name))

    def _is_divided_elsewhere(self, name: RightId) -> bool:
        """Return whether this is WIPO's reading, and only a designated office has split that right off."""
        is_at_wipo = self._office == INTERNATIONAL_BUREAU
        return is_at_wipo and name not in self._local_names and self._profile.has(clauses.RESOLVED_SCOPE)

    def _find_corrected_sale(self, sale: RecordedAct, place: int) -> Assign:
        sale = correct_assignee(sale, map_corrected_assignees(self._acts[:place]))
        assert isinstance(sale.action, Assign), sale
        return sale.action

    def _point_to_own_entry(self, act: RecordedAct, correction: Correct) -> RecordedAct:
        """Let a correction name this register's entry of the owner, although another office may have made it."""
        corrected_place = self._places.get(Digest(bytes.fromhex(correction.entry)))
        if corrected_place is None:
            filing_office = self._family[self._root].history[0].office
            return replace(act, register=self._office if self._profile.registers == "separate" else filing_office)

        corrected = self._acts[corrected_place]
        sources = [self._find_source(transfer, corrected) for transfer in corrected.transfers]
        keys = {source.contract_key for source in sources}
        entries = [entry for entry in self._entries if not entry.refusal and not isinstance(entry.action, Correct)]
        own_entries = [entry for entry in entries if entry.contract_key in keys]
        is_in_chain = any(entry.owners for entry in own_entries)  # a sale without owners was read, but not entered
        if not is_in_chain and self._profile.has(clauses.CORRECTION_BY_CONTRACT):
            # A register may have come to the same owners by another contract between the same parties.
            equal_sales = (entry for entry in entries if any(_has_same_parties(entry, source) for source in sources))
            own_entries = [sale for sale in equal_sales if sale.owners] or own_entries
        if not own_entries:
            return act
        entry = own_entries[-1]
        # One `record` may have entered several sales.
        contract = entry.contract if self._profile.has(clauses.CORRECTION_BY_CONTRACT) else ""
        own_correction = replace(correction, entry=entry.entry.hex())
        return replace(act, register=entry.register, action=own_correction, contract=contract)

    def _divide(self, parent: RightId, stored_division: RightId) -> RightId:
        count = sum(name.rpartition("/")[0] == parent for name in self._classes)
        name = RightId(f"{parent}/{count + 2}")
        self._local_names[stored_division] = name
        self._classes[name] = set(self._family[stored_division].nice_classes)
        self._classes[parent] -= self._classes[name]
        return name

    def _read_own_request(self, place: int, act: RecordedAct) -> None:
        """Read a licence, a pledge or a refused assignment. Of several refused requests, the first stands."""
        key = act.contract_key
        if (act.refusal and (key in self._recorded_at or key in self._read_keys)) or self._is_misdirected(act):
            return
        self._read_keys.add(key)
        if self._is_for_remainder(place, act):
            return
        if act.refusal == "no-part-here" and act.action.right in self._departures:
            act = replace(act, refusal="not-owner")

        if act.refusal == "not-owner" and not act.pending_on and self._depends_on_unrecorded_contract(place, act):
            act = correct_assignee(act, self._corrected_assignees)
            self._unrecorded[key] = mark_as_unrecorded(act, (place, len(self._acts) + place), is_own=True)
            return
        if act.refusal:
            self._refused_keys.add(key)
        name = self._local_names.get(act.action.right) or self._find_holder(act)
        entry = self._date_by_contract(act, place, is_copy=True)
        self._entries.append(self._localise(entry, name))
        for stored_name in self._list_further_divisions(act):
            if self._local_names[stored_name] != name:
                owners = self._find_owners_at(place, stored_name)
                self._entries.append(self._localise(replace(entry, owners=owners), self._local_names[stored_name]))

    def _list_further_divisions(self, act: RecordedAct) -> list[RightId]:
        """List the rights in which this register has entered a licence or pledge, or in which a claim competes."""
        if not act.spans_divisions or len(self._local_names) < 2:
            return []
        if not act.refusal:
            return [name for name in self._local_names if self._is_encumbered_by(act, name)]
        transfers = self._last_sales.get(get_grantor(act.action), ()) if act.refusal == "not-owner" else ()
        names = (RightId(transfer.division or transfer.right) for transfer in transfers if len(transfers) > 1)
        return [name for name in names if name in self._local_names]

    def _is_encumbered_by(self, act: RecordedAct, name: RightId) -> bool:
        right = self._family[name]
        scopes = [licence.goods for licence in right.licences if licence.entry == act.entry]
        request = (act.register, act.reference)
        scopes += (item.goods for item in right.items.interests if (item.office, item.reference) == request)
        return any(goods_overlap(goods, tuple(self._classes[self._local_names[name]])) for goods in scopes)

    def _find_owners_at(self, place: int, name: RightId) -> Owners:
        """Find the owners of a right in this register at this place in the ledger: those before its next transfer."""
        later_owners = (owners for later_place, owners in self._former_owners[name] if later_place > place)
        return next(later_owners, self._family[name].get_title_at(self._office).list_owners())

    def _is_misdirected(self, act: RecordedAct) -> bool:
        """Return whether an assignment of a designation was submitted to this office, and also to WIPO."""
        if not self._is_designation or act.register != self._office or not isinstance(act.action, Assign):
            return False
        requests = self._requests[act.contract_key]
        return any(request.register == INTERNATIONAL_BUREAU and self._is_own_request(request) for request in requests)

    def _depends_on_unrecorded_contract(self, place: int, act: RecordedAct) -> bool:
        """Return whether a refused grantor has its title by a contract that this register lacks, or lost it by one."""
        action = act.action
        grantor = get_grantor(action)
        share = build_shares(act.owners)[grantor]
        if isinstance(action, Assign):
            is_owner_of_record = share * action.share_denominator >= action.share_numerator
        else:
            is_owner_of_record = share > 0
        if is_owner_of_record:
            return act.register == self._office or bool(self._unrecorded)

        request_order = (act.all_days.received_on, place)
        for other_place, other in enumerate(self._acts):
            purchase = other.action
            is_purchase = isinstance(purchase, Assign) and purchase.assignee == grantor
            is_head_licence = (
                isinstance(purchase, License) and isinstance(action, License) and purchase.licensee == grantor
            )
            if not (is_purchase or is_head_licence) or not self._covers(other):
                continue
            key = other.contract_key
            is_open = self._recorded_at.get(key, place) >= place and key not in self._refused_keys
            if is_open and (other.contract_on, other_place) < request_order:
                return True
        return False

    def _read_foreign_request(self, place: int, act: RecordedAct) -> None:
        key = act.contract_key
        if key in self._recorded_at or key in self._requested_keys or key in self._read_keys:
            return
        action = act.action
        if not self._covers(act):
            if isinstance(action, Assign) and not action.territory and not act.refusal:
                self._read_keys.add(key)
                self._add_without_rank(act)  # it precedes the filing here, for which a treaty may let it count
            return

        self._read_keys.add(key)
        if self._is_for_remainder(place, act):
            return
        requests = [request for request in self._requests[key] if self._covers(request)]
        request = next((request for request in requests if not request.refusal), act)
        bar = dict(request.coverage).get(self._office, "")
        is_own = request.register == INTERNATIONAL_BUREAU and self._is_designation
        request = replace(correct_assignee(request, self._corrected_assignees), days=act.all_days)
        self._unrecorded[key] = mark_as_unrecorded(request, (place, len(self._acts) + place), is_own=is_own, bar=bar)

    def _settle_unrecorded(self, act: RecordedAct) -> None:
        """Take the unrecorded assignments out of the ranking, after a decision on the title or a new filing."""
        action = act.action
        for key, contract in tuple(self._unrecorded.items()):
            sale = contract.action
            if not isinstance(sale, Assign):
                continue
            del self._unrecorded[key]
            self._add_without_rank(contract)
            winner = action.by if isinstance(action, Challenge) else getattr(action, "assignee", sale.assignee)
            if winner != sale.assignee:
                self._undone_keys.add(key)

    def _add_without_rank(self, act: RecordedAct) -> None:
        place = self._places[act.entry]
        act = replace(act, owners=(), divided_right="", ledger_order=(place, place))
        self._entries.append(self._localise(act, self._find_holder(act)))

    def _date_by_contract(self, act: RecordedAct, place: int, *, is_copy: bool) -> RecordedAct:
        """Date an entry's contract by its first request at any office. The copies of one request do not race."""
        requests = self._requests.get(act.contract_key, ())
        # An office dates a request that it refused, and then entered, as it would alone.
        first = next((other for other in requests if act.refusal or not self._is_refused_here(other)), act)
        is_copy = is_copy and act.first_reference == first.first_reference != ""
        act = replace(act, ledger_order=(place if is_copy else self._places.get(first.entry, place), place))
        action = act.action
        if isinstance(action, Dealing) and not action.signed_on and first.contract_on < act.contract_on:
            return replace(act, action=replace(action, signed_on=first.contract_on.toordinal()))
        return act

    def _is_refused_here(self, act: RecordedAct) -> bool:
        return bool(act.refusal) and act.register == self._office

    # ---- local names -----------------------------------------------------------------------------

    def _is_for_remainder(self, place: int, act: RecordedAct) -> bool:
        """Return whether an assignment is of what its seller kept after this office's part was sold."""
        action = act.action
        departure = self._departures.get(action.right)
        if departure is None or not isinstance(action, Assign) or action.territory:
            return False
        if action.right in self._local_names or act.contract_on < departure[1]:
            return False
        return not (act.spans_divisions and action.assignor in self._collect_owners_since(act.contract_on, place))

    def _collect_owners_since(self, day: date, place: int) -> set[str]:
        """Collect who has had a share here between that day and this place in the ledger, even if unrecorded."""
        titles = [entry.owners for entry in self._entries if entry.executed_on > day and not entry.refusal]
        titles += (self._find_owners_at(place, name) for name in self._local_names)
        purchases = (contract.action for contract in self._unrecorded.values() if not contract.refusal)
        buyers = {purchase.assignee for purchase in purchases if isinstance(purchase, Assign)}
        return {party for owners in titles for party, _, _ in owners}.union(buyers)

    def _find_holder(self, act: RecordedAct) -> RightId:
        """Find the local right that has an act's goods."""
        stored_name = act.action.right
        default = self._local_names.get(stored_name) or self._departures.get(stored_name, (self._root,))[0]
        goods = set(getattr(act.action, "part_of", ()))
        holders = (name for name in (default, *self._classes) if goods <= self._classes[name])
        return next(holders, default)

    def _localise(self, act: RecordedAct, name: RightId) -> RecordedAct:
        action = replace(act.action, right=name)
        if isinstance(action, Assign) and action.territory:
            action = replace(action, territory=(self._office,))
        return replace(act, action=action)

    def _build_right(self, name: RightId, stored_right: Right) -> Right:
        """Build a right without what other registers have decided about its title."""
        right = stored_right.seen_from(self._office)
        struck_classes = (loss for part in right.parts if part.office == self._office for loss in part.struck_classes)
        sold_classes = {nice_class for nice_class, day in struck_classes if day == LAST_DAY}
        classes = tuple(nice_class for nice_class in right.nice_classes if nice_class not in sold_classes)

        own_entries = {act.entry for act in self._entries}
        corrections = (item for item in right.corrections if item.field != OWNER_FIELD or item.at.entry in own_entries)
        challenges = [challenge for challenge in right.items.challenges if challenge.ground != "title"]
        challenges += self._list_title_challenges(stored_right, own_entries)
        first_entry, *later_entries = right.history
        if self._profile.registers == "separate":  # each office has entered the applicant itself
            first_entry = replace(first_entry, office=self._office)
        return replace(
            right.with_items(challenges=tuple(challenges)),
            id=name,
            divided_from=RightId(name.rpartition("/")[0] if name != self._root else ""),
            nice_classes=classes or right.nice_classes,
            corrections=tuple(corrections),
            history=(first_entry, *later_entries),
        )

    def _list_title_challenges(self, right: Right, own_entries: set[Digest]) -> list[ChallengeItem]:
        """List the claims to the title that were decided for this register, or that it has followed."""
        challenges = [
            challenge
            for challenge in right.items.challenges
            if challenge.ground == "title" and (challenge.office == self._office or challenge.decision in own_entries)
        ]
        if not self._adopted_awards:
            return challenges
        entries = {position.entry for position in right.history}
        foreign_challenges = (challenge for member in self._family.values() for challenge in member.items.challenges)
        for challenge in dict.fromkeys(foreign_challenges):
            recordal = self._adopted_awards.get(challenge.decision) if challenge.decision else None
            if recordal in entries and challenge.decision and right.id in self._recorded_rights[challenge.decision]:
                challenges.append(replace(challenge, office=self._office, decision=recordal))
        return challenges

    # ---- references ------------------------------------------------------------------------------

    def _name_contracts(self, reading: OwnReading) -> OwnReading:
        """Give each dealing the reference of its written request, and let notice concern contracts."""
        references: dict[str, str] = {}
        for act in reading.acts:
            if isinstance(act.action, Dealing):
                references.setdefault(act.contract_key, _get_written_reference(act))
        by_request = {
            reference: references[act.contract_key]
            for act in self._acts
            if act.contract_key in references
            for reference in (act.reference, _get_written_reference(act))
        }

        acts = []
        requests: dict[str, list[str]] = {}
        sources: dict[str, str] = {}
        for act in reading.acts:
            action = act.action
            if not isinstance(action, Dealing):
                acts.append(act)
                continue
            copies = self._requests.get(act.contract_key, [act])
            notice = action.notice_of or next(
                filter(None, (getattr(copy.action, "notice_of", "") for copy in copies)), ""
            )
            reference = references[act.contract_key]
            acts.append(
                replace(act, reference=reference, action=replace(action, notice_of=by_request.get(notice, notice)))
            )
            sources.setdefault(reference, act.reference)
            requests[reference] = list(dict.fromkeys((reference, *self._list_sharing_requests(copies))))

        rights = {}
        for name, right in reading.rights.items():
            notes = (
                replace(note, reference=by_request.get(note.reference, note.reference))
                for note in right.items.missing_facts
            )
            rights[name] = right.with_items(missing_facts=tuple(dict.fromkeys(notes)))
        flaws = {references[key]: "sale-undone" for key in self._undone_keys}
        return replace(reading, rights=rights, acts=acts, requests=requests, sources=sources, flaws=flaws)

    def _list_sharing_requests(self, copies: Sequence[RecordedAct]) -> list[str]:
        """List the references of a contract's requests that have its effect here. A pledge's first stands for it."""
        first_entry = next((copy.entry for copy in copies if not copy.refusal), None)
        references: list[str] = []
        for copy in copies:
            if isinstance(copy.action, Assign):
                references += (_get_written_reference(copy), copy.reference)
            elif self._covers(copy) or (isinstance(copy.action, Pledge) and copy.entry == first_entry):
                references.append(copy.reference)
        return references


def _get_written_reference(act: RecordedAct) -> str:
    """Return the reference of the request that a dealing copies. A pledge keeps its own, which its interest has."""
    return act.reference if isinstance(act.action, Pledge) else act.first_reference or act.reference
