"""`ipchain consortium`: create, extend, renew, recover and inspect the file that all offices of a real network share.

The file combines a scenario with each office's card (its file of public keys).
"""

import shlex
from collections.abc import Sequence
from functools import partial
from pathlib import Path
from typing import Annotated

import msgspec
from cyclopts import App, Parameter

from ipchain.cli.diagnostics import print_warnings
from ipchain.cli.exit_codes import Exit
from ipchain.cli.json_output import print_json
from ipchain.cli.offices.vouching import keys
from ipchain.cli.options import Force, flag
from ipchain.errors import UsageError
from ipchain.foundation.names import OfficeId
from ipchain.foundation.user_files import Output, write_files
from ipchain.identity.did import format_did, parse_did
from ipchain.identity.did import resolve as resolve_did
from ipchain.identity.key_changes import RotateKey, SignedKeyChange
from ipchain.identity.key_history import KeyRenewal
from ipchain.identity.purposes import KeyRole
from ipchain.node.keys import (
    ConsortiumFile,
    build_consortium,
    read_card,
    read_consortium,
    renew_consortium,
)
from ipchain.node.keys.changes import read_change, state_members
from ipchain.node.keys.consortium import (
    add_office,
    encode_consortium,
    move_renewal,
    parse_consortium,
    split_last_renewal,
)
from ipchain.problems import ScenarioError
from ipchain.scenario.loader import load, load_in_continuous_time
from ipchain.sentences.visible_text import escape_controls

consortium = App(
    name="consortium",
    help="Make and compare the file that every office of a real network has.",
    help_epilogue=(
        "Exit codes: 0 done, 1 the keys are not in it, 2 wrong usage or file, 3 not restored yet, 4 disk problem."
    ),
)


@consortium.command
def make(
    scenario: Annotated[str, Parameter(help="The scenario: a file, or a name of 'ipchain list examples'.")],
    cards: Annotated[list[Path], Parameter(help="The public key file of every office, such as EM-public-keys.yaml.")],
    /,
    *,
    out: Annotated[Path, flag("--out", "-o", help="The file to write.")] = Path("consortium.yaml"),
    force: Force = False,
) -> Exit:
    """Combine the offices' public keys and the scenario into the consortium file."""
    office_cards = [read_card(path) for path in cards]
    for card in office_cards:
        if card.network != office_cards[0].network:
            raise UsageError(f"the cards are of different networks: '{office_cards[0].network}' and '{card.network}'")
    members = {card.office: card.keys for card in office_cards}
    if len(members) < len(office_cards):
        raise UsageError("one office has two cards here; leave the older one out")

    loaded_scenario = load_in_continuous_time(load(scenario, on_advice=print_warnings))
    consortium_file = build_consortium(office_cards[0].network, loaded_scenario, members)
    _write_file(out, consortium_file, force=force)
    print(escape_controls(f"made {out} with {len(members)} offices"))
    _print_summary(consortium_file)
    return Exit.SUCCESS


@consortium.command
def add(
    file: Annotated[Path, Parameter(help="The consortium file.")],
    card: Annotated[Path, Parameter(help="The public key file of the new office, such as PT-public-keys.yaml.")],
    /,
    *,
    out: Annotated[Path | None, flag("--out", "-o", help="The new file; without it the old one is replaced.")] = None,
    force: Annotated[
        bool, flag("--force", help="Replace the keys of an office that was never admitted, and any file at --out.")
    ] = False,
) -> Exit:
    """Add an office that was unknown at founding. The offices restart with the file one by one, and then vote."""
    office_card = read_card(card)
    old_file = read_consortium(file)
    new_file = add_office(old_file, office_card, replaces=force)
    _write_file(out or file, new_file, force=force, renewed_path=file)

    office = office_card.office
    outcome = f"{file} already has {office}" if new_file is old_file else f"added {office} to {out or file}"
    print(escape_controls(f"{outcome}; its card has the fingerprint {office_card.fingerprint}"))
    _print_summary(new_file)
    print("\nOn the broker's computer, repeat 'ipchain network up' with this file.")
    print(f"Restart the offices with it, one at a time, and start {office}:")
    print(f"  ipchain node {office} --new --consortium FILE --folder FOLDER --broker ADDRESS")
    print("Then a member runs:")
    print(escape_controls(f"  ipchain node propose OFFICE admit {office} --card {shlex.quote(str(card))}"))
    return Exit.SUCCESS


@consortium.command
def renew(
    file: Annotated[Path, Parameter(help="The consortium file.")],
    changes: Annotated[
        list[Path] | None,
        Parameter(help="What 'ipchain node rotate' and 'revoke' made; none to correct the last '--after'."),
    ] = None,
    /,
    *,
    after: Annotated[int, flag("--after", help="The last block under the old keys; all offices have it.", whole=True)],
    instead_of: Annotated[
        int | None,
        flag("--instead-of", help="To correct an earlier renewal: the '--after' that it has.", whole=True),
    ] = None,
    out: Annotated[Path | None, flag("--out", "-o", help="The new file; without it the old one is replaced.")] = None,
    members: Annotated[
        str,
        flag("--members", help="For a revocation by other offices: the members, if a vote has changed them: EM,GB."),
    ] = "",
    force: Force = False,
) -> Exit:
    """Put changes of keys in force: stop the offices at one block, renew the file, copy it, start them again."""
    old_file = read_consortium(file)
    signed_changes = _read_changes(changes or (), old_file, file)
    if members:
        member_codes = _parse_members(members, old_file)
        signed_changes = [state_members(signed_change, member_codes) for signed_change in signed_changes]

    if instead_of is None:
        new_file = renew_consortium(old_file, signed_changes, after)
    elif signed_changes:
        raise UsageError("'--instead-of' corrects a renewal that the file has; name no change with it")
    else:
        new_file = move_renewal(old_file, after, instead_of)
    _write_file(out or file, new_file, force=force, renewed_path=file)
    print(escape_controls(f"renewed {out or file}"))
    _print_summary(new_file)
    earlier_heights = [change.after_height for change in new_file.changes if change.after_height < after]
    if earlier_heights and new_file.fingerprint == old_file.fingerprint:
        print(
            f"The last renewal was already after block {after}. If an office still refuses the file and names that "
            f"block, correct the renewal before it: add '--instead-of {earlier_heights[-1]}'."
        )
    return Exit.SUCCESS


@consortium.command
def recover(
    file: Annotated[Path, Parameter(help="The consortium file.")],
    inputs: Annotated[
        list[Path],
        Parameter(help="Backups, the data folders that survive, and each office's change of its consensus key."),
    ],
    /,
    *,
    out: Annotated[Path | None, flag("--out", "-o", help="The new file; without it the old one is replaced.")] = None,
    force: Force = False,
) -> Exit:
    """Restore a network from backups: let it continue, with new consensus keys, after the longest one.

    Without key changes, it shows what would be lost, adds the ledger's key changes to the file, and exits with 3.
    """
    # Only this command needs SQLite and an office.
    from ipchain.cli.offices import recovery_plan  # noqa: PLC0415
    from ipchain.node.restoring import add_ledger_changes, recover_consortium  # noqa: PLC0415

    old_file = read_consortium(file)
    backup_files, data_folders, change_files = recovery_plan.sort_inputs(inputs)
    signed_changes = _read_changes(change_files, old_file, file)
    base_file = _undo_repeated_recovery(old_file, signed_changes)
    data_folders += recovery_plan.find_data_folders(file)
    longest = recovery_plan.show_plan(base_file, backup_files, data_folders)
    if base_file is not old_file:
        recovery_plan.check_recovery_is_unused(old_file, base_file, data_folders, longest.height)

    new_file = add_ledger_changes(base_file, longest)
    if signed_changes:
        _check_changes_fit_ledger(signed_changes, base_file, new_file)
        new_file = recover_consortium(new_file, signed_changes, longest)
    if new_file.changes != old_file.changes or out is not None:
        _write_file(out or file, new_file, force=force, renewed_path=file)
        print("\n" + escape_controls(f"renewed {out or file}; copy it to every office"))
        _print_summary(new_file)

    quoted_file = shlex.quote(str(out or file))
    if not signed_changes:
        print("\nThe network is not restored yet. Repeat this command with the file that each office makes with:")
        print(escape_controls(f"  ipchain node rotate OFFICE consensus --recovery FOLDER --consortium {quoted_file}"))
        return Exit.NOT_TESTED
    print("\nBefore any office starts, each runs:")
    print(escape_controls(f"  ipchain node restore OFFICE BACKUP --consortium {quoted_file}"))
    print(f"At least one needs a backup with block {longest.height}. An office without a backup starts empty.")
    return Exit.SUCCESS


def _undo_repeated_recovery(file: ConsortiumFile, signed_changes: Sequence[SignedKeyChange]) -> ConsortiumFile:
    """Remove the last recovery if these changes repeat it, as when a longer backup has turned up."""
    if not (file.changes and file.changes[-1].recovered_block):
        return file
    earlier_file, last_changes = split_last_renewal(file)
    is_repeated = {signed.change for signed in last_changes} <= {signed.change for signed in signed_changes}
    return earlier_file if is_repeated else file


def _check_changes_fit_ledger(
    signed_changes: Sequence[SignedKeyChange], file: ConsortiumFile, completed_file: ConsortiumFile
) -> None:
    """Raise UsageError for a change that was made without knowing of an earlier one on the ledger."""
    added = [renewal.signed_change.change for renewal in completed_file.changes if renewal not in file.changes]
    for signed in signed_changes:
        change = signed.change
        if any(other.office == change.office and other.old == change.old and other != change for other in added):
            raise UsageError(
                f"the ledger has already changed this {change.role.value} key of {change.office}. Run this command "
                f"with the backups alone, which adds that to the file; then {change.office} removes "
                f"{change.role.value}.next.json from its keys, and makes its change again"
            )


@consortium.command
def show(
    file: Annotated[Path, Parameter(help="The consortium file.")],
    /,
    *,
    card: Annotated[Path | None, flag("--card", help="Also say whether the keys of this card are in it.")] = None,
) -> Exit:
    """Show the members and the fingerprint, which must be the same at every office."""
    consortium_file = read_consortium(file)
    office_card = read_card(card) if card is not None else None
    _print_summary(consortium_file)
    if office_card is None:
        return Exit.SUCCESS

    office = office_card.office
    tenures = consortium_file.key_history.tenures
    recorded_keys = {tenure.key for role in KeyRole for tenure in tenures.get((office, role), ())}
    card_keys = {role: office_card.keys.get_key(role) for role in KeyRole}
    if office_card.network != consortium_file.network or not recorded_keys.issuperset(card_keys.values()):
        print(escape_controls(f"The keys of {format_did(office_card.network, office)} on {card} are not in it."))
        return Exit.FAILURE

    outdated_roles = [
        role.value for role, key in card_keys.items() if consortium_file.get_public_key(office, role) != key
    ]
    remark = f", but replaced or revoked since: {', '.join(outdated_roles)}" if outdated_roles else ""
    print(escape_controls(f"The keys of {office} are in it{remark}."))
    return Exit.SUCCESS


@consortium.command
def resolve(
    file: Annotated[Path, Parameter(help="The consortium file.")],
    did: Annotated[str, Parameter(help="The name of an office, such as did:ipchain:pacific:EM.")],
    /,
    *,
    height: Annotated[int | None, flag("--height", help="The block whose keys count; else now.", whole=True)] = None,
) -> Exit:
    """Print the DID document of an office as JSON, with the keys it had at a block."""
    consortium_file = read_consortium(file)
    did_parts = parse_did(did)
    key_height = consortium_file.epoch_start_heights[-1] if height is None else height

    document = None
    if did_parts is not None:
        network, office = did_parts
        if network == consortium_file.network:
            document = resolve_did(consortium_file.key_history, office, key_height)
    if document is None:
        members = ", ".join(consortium_file.members)
        raise UsageError(f"'{did}' is no member of '{consortium_file.network}'; there are {members}")
    print_json(msgspec.json.format(msgspec.json.encode(document), indent=2))
    return Exit.SUCCESS


consortium.command(keys)


def _read_changes(paths: Sequence[Path], file: ConsortiumFile, file_path: Path) -> list[SignedKeyChange]:
    key_changes = [read_change(path) for path in paths]
    for network, _ in key_changes:
        if network != file.network:
            raise UsageError(f"this change is of the network '{network}', and {file_path} of '{file.network}'")
    return [signed_change for _, signed_change in key_changes]


def _parse_members(text: str, file: ConsortiumFile) -> list[OfficeId]:
    codes = [OfficeId(code.strip()) for code in text.split(",")]
    for code in codes:
        if code not in file.members:
            raise UsageError(f"'{code}' is no office of '{file.network}'; there are {', '.join(file.members)}")
    return codes


def _write_file(path: Path, file: ConsortiumFile, *, force: bool, renewed_path: Path | None = None) -> None:
    """Write a new consortium file, or one that renews `renewed_path`, which it may replace."""
    is_in_place = renewed_path is not None and path.exists() and path.samefile(renewed_path)
    is_own = partial(_is_earlier_file, file)
    output = Output(
        path, "another file with --out", is_own, creates_folder=False, may_replace_input=is_in_place, new_mode=0o644
    )
    write_files({output: encode_consortium(file)}, force=force or is_in_place)


def _is_earlier_file(new_file: ConsortiumFile, path: Path) -> bool:
    """Return whether the path holds the same consortium, which would lose at most its last renewal to another one."""
    try:
        old_file = parse_consortium(path.read_bytes(), str(path))
    except ScenarioError:
        return False
    if any(new_file.members.get(office) != old_file.members[office] for office in old_file.newcomers):
        return False
    if not new_file.changes:
        # Two networks may share a name, as a rehearsal and the real one do, but no key.
        has_common_keys = not old_file.members.items().isdisjoint(new_file.members.items())
        return old_file.network == new_file.network and has_common_keys and not old_file.changes
    if 0 < len(old_file.renewal_starts) <= len(new_file.renewal_starts):
        old_file, _ = split_last_renewal(old_file)
    return old_file.members.items() <= new_file.members.items() and new_file.has_changes(old_file.changes)


def _print_summary(file: ConsortiumFile) -> None:
    print(escape_controls(f"network      {file.network}, epoch {file.epoch}"))
    print(escape_controls(f"scenario     {file.scenario.name}, {file.scenario.consensus.protocol}"))
    print(escape_controls(f"offices      {', '.join(file.members)}"))
    for index, renewal in enumerate(file.renewals):
        if renewal.recovered_block and index in file.renewal_starts:
            print(f"restored     to block {file.changes[index].after_height}, {renewal.recovered_block.hex()[:16]}")
        remark = " (former card)" if renewal.signed_change.change in file.former_card_changes else ""
        print(escape_controls(f"key          {_describe_key_change(renewal)}{remark}"))
    print(escape_controls(f"fingerprint  {file.fingerprint}   (the same at every office, or do not start)"))


def _describe_key_change(renewal: KeyRenewal) -> str:
    change = renewal.signed_change.change
    subject = f"{change.role.value} key of {change.office}"
    if isinstance(change, RotateKey):
        return f"{subject}: another one after block {renewal.after_height}"
    contested_after = change.contested_after
    remark = "" if contested_after is None else f"; its entries after block {contested_after} can be contested"
    return f"{subject}: none after block {renewal.after_height}{remark}"
