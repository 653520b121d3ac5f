"""`ipchain consortium`: the one file that every office of a real network has, made from the offices' cards."""

import os
from pathlib import Path
from typing import Annotated

import msgspec
from cyclopts import App, Parameter

from ipchain.cli.exit_codes import Exit
from ipchain.cli.json_output import print_json
from ipchain.cli.options import Force, flag
from ipchain.cli.vouching import keys
from ipchain.errors import ComputerError, UsageError
from ipchain.identity.did import did_of, parts_of
from ipchain.identity.did import resolve as resolve_did
from ipchain.identity.key_changes import RotateKey
from ipchain.identity.key_history import Renewal
from ipchain.identity.purposes import KeyRole
from ipchain.node.keys import ConsortiumFile, consortium_of, read_card, read_consortium, renewed, write_consortium
from ipchain.node.keys.changes import read_change
from ipchain.scenario.loader import load
from ipchain.sentences.visible_text import escape_controls

consortium = App(
    name="consortium",
    help="Make and compare the file that every office of a real network has.",
    help_epilogue="Exit codes: 0 done, 1 the keys are not in it, 2 wrong usage or file, 4 disk problem.",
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
    read = [read_card(path) for path in cards]
    if others := [card for card in read if card.network != read[0].network]:
        raise UsageError(f"the cards are of different networks: '{read[0].network}' and '{others[0].network}'")
    members = {card.office: card.keys for card in read}
    if len(members) < len(read):
        raise UsageError("one office has two cards here; leave the older one out")
    if not force and os.path.lexists(out):
        raise UsageError(f"{out} is already there; choose another file, or --force to replace it")
    made = consortium_of(read[0].network, load(scenario), members)
    _write(out, made)
    print(escape_controls(f"made {out} with {len(members)} offices"))
    _tell(made)
    return Exit.HELD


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
    out: Annotated[Path | None, flag("--out", "-o", help="The new file; without it the old one is replaced.")] = None,
) -> Exit:
    """Put changes of keys in force: stop the offices at one block, renew the file, copy it, start them again."""
    before = read_consortium(file)
    read = [read_change(path) for path in changes or ()]
    if others := [network for network, _ in read if network != before.network]:
        raise UsageError(f"this change is of the network '{others[0]}', and {file} of '{before.network}'")
    made = renewed(before, [signed for _, signed in read], after)
    _write(out or file, made)
    print(escape_controls(f"renewed {out or file}"))
    _tell(made)
    return Exit.HELD


@consortium.command
def show(
    file: Annotated[Path, Parameter(help="The consortium file.")],
    /,
    *,
    card: Annotated[Path | None, flag("--card", help="Also say whether the keys of this card are in it.")] = None,
) -> Exit:
    """Show the members and the fingerprint, which must be the same at every office."""
    read = read_consortium(file)
    own = read_card(card) if card is not None else None
    _tell(read)
    if own is None:
        return Exit.HELD
    tenures = read.history.tenures
    had = {one.key for role in KeyRole for one in tenures.get((own.office, role), ())}
    if own.network == read.network and {own.keys.of(role) for role in KeyRole} <= had:
        ended = [role.value for role in KeyRole if read.key_of(own.office, role) != own.keys.of(role)]
        since = f", but replaced or revoked since: {', '.join(ended)}" if ended else ""
        print(escape_controls(f"The keys of {own.office} are in it{since}."))
        return Exit.HELD
    print(escape_controls(f"The keys of {did_of(own.network, own.office)} on {card} are not in it."))
    return Exit.NOT_HELD


@consortium.command
def resolve(
    file: Annotated[Path, Parameter(help="The consortium file.")],
    did: Annotated[str, Parameter(help="The name of an office, such as did:ipchain:pacific:EM.")],
    /,
    *,
    height: Annotated[int | None, flag("--height", help="The block whose keys count; else now.", whole=True)] = None,
) -> Exit:
    """Print the DID document of an office as JSON, with the keys it had at a block."""
    read = read_consortium(file)
    named = parts_of(did)
    at = read.epochs[-1] if height is None else height
    found = resolve_did(read.history, named[1], at) if named is not None and named[0] == read.network else None
    if found is None:
        raise UsageError(f"'{did}' is no member of '{read.network}'; there are {', '.join(read.members)}")
    print_json(msgspec.json.format(msgspec.json.encode(found), indent=2))
    return Exit.HELD


consortium.command(keys)


def _write(path: Path, made: ConsortiumFile) -> None:
    try:
        write_consortium(path, made)
    except OSError as error:
        raise ComputerError(f"cannot write {path}: {error.strerror}") from error


def _tell(told: ConsortiumFile) -> None:
    print(escape_controls(f"network      {told.network}, epoch {told.epoch}"))
    print(escape_controls(f"scenario     {told.scenario.name}, {told.scenario.consensus.model}"))
    print(escape_controls(f"offices      {', '.join(told.members)}"))
    for change in told.changes:
        print(escape_controls(f"key          {_sentence(change)}"))
    print(escape_controls(f"fingerprint  {told.fingerprint}   (the same at every office, or do not start)"))


def _sentence(renewal: Renewal) -> str:
    change = renewal.signed.change
    what = f"{change.role.value} key of {change.office}"
    if isinstance(change, RotateKey):
        return f"{what}: another one after block {renewal.after}"
    since = change.contested_after
    contested = "" if since is None else f"; its entries after block {since} can be contested"
    return f"{what}: none after block {renewal.after}{contested}"
