"""Reads the requests about one contract as one dealing, so that it is not its own rival under an office's law."""

from collections.abc import Iterable, Mapping, Sequence

from msgspec.structs import replace

from ipchain.foundation.names import Digest, OfficeId
from ipchain.rights.actions import Assign, License, Pledge, Record
from ipchain.rights.office_law.reasons import ALREADY_RECORDED
from ipchain.rights.records.recorded_act import RecordedAct

RequestsByContract = Mapping[tuple[str, str], Sequence[RecordedAct]]
"""Requests in ledger order, by the name of their right as it was filed and that of their contract."""


def group_repeated_contracts(acts: Iterable[RecordedAct]) -> RequestsByContract:
    """Group the requests about each contract that has more than one."""
    groups: dict[tuple[str, str], list[RecordedAct]] = {}
    for act in acts:
        if act.contract:
            groups.setdefault((act.action.right.partition("/")[0], act.contract), []).append(act)
    return {key: requests for key, requests in groups.items() if len(requests) > 1}


def find_duplicates(contracts: RequestsByContract, office: OfficeId) -> set[Digest]:
    """Find the entries of the dealings for which another request about their contract stands at this office.

    An assignment is one deal or one claim. Of the copies of a resubmitted request, which share a reference, one counts.
    """
    duplicates = set()
    for requests in contracts.values():
        # The slices of a request share its entry.
        dealings = list({act.entry: act for act in requests if not isinstance(act.action, Record)}.values())
        dealings.sort(key=lambda act: (bool(act.refusal), act.refusal != "not-owner", act.register != office))
        references = set()
        for index, act in enumerate(dealings):
            is_further_claim = index and isinstance(act.action, Assign) and act.refusal in {"", "not-owner"}
            is_duplicate = is_further_claim or act.reference in references or act.refusal == ALREADY_RECORDED
            if is_duplicate and _can_be_dropped(act):
                duplicates.add(act.entry)
            references.add(act.reference)
    return duplicates


def _can_be_dropped(act: RecordedAct) -> bool:
    """Return False for an assignment that has passed the title. Hiding a second one would hide a fault."""
    return bool(act.refusal or act.pending_on) or not isinstance(act.action, Assign)


def merge_requests(
    acts: Sequence[RecordedAct], office: OfficeId, family_acts: Sequence[RecordedAct] = ()
) -> Sequence[RecordedAct]:
    """Drop the duplicates among a right's dealings. Notice concerns contracts, whichever request states or names it.

    That request may be among `family_acts`, the dealings in all divisions.
    """
    contracts = group_repeated_contracts(acts)
    if not contracts and not family_acts:
        return acts

    duplicates = find_duplicates(contracts, office)
    remaining_acts = [act for act in acts if act.entry not in duplicates]
    dealings = [act for act in remaining_acts if act.contract and not isinstance(act.action, Record)]
    if family_acts:  # a further recordal in a divided right covers only the territory of its own register
        dealings = [act for act in dealings if act.is_licence_for(office) or not isinstance(act.action, License)]
    # The last one wins: this office's own recordal, else an accepted one.
    dealings.sort(key=lambda act: (not act.refusal, act.register == office))
    references = {act.contract: act.reference for act in dealings}
    requests = [act for act in (*family_acts, *acts) if act.contract]
    ranked_references = {act.reference: references[act.contract] for act in requests if act.contract in references}
    notices = {act.contract: notice for act in requests if (notice := getattr(act.action, "notice_of", ""))}

    def restate_notice(act: RecordedAct) -> RecordedAct:
        if not isinstance(act.action, Assign | License | Pledge):
            return act
        notice = act.action.notice_of or notices.get(act.contract, "")
        return replace(act, action=replace(act.action, notice_of=ranked_references.get(notice, notice)))

    return list(map(restate_notice, remaining_acts))
