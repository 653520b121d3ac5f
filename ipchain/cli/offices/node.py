"""`ipchain node`: the command group for one real office, with `keygen` and `reseal`."""

from pathlib import Path
from typing import Annotated

from cyclopts import App, Parameter

from ipchain.cli.exit_codes import Exit
from ipchain.cli.offices import node_run
from ipchain.cli.offices.backups import backup, restore
from ipchain.cli.offices.filing import file
from ipchain.cli.offices.key_changes import Keys, Office, agree, enter, revoke, rotate
from ipchain.cli.offices.law import law
from ipchain.cli.offices.node_export import export
from ipchain.cli.offices.node_import import import_register
from ipchain.cli.offices.node_motions import motions, propose, vote
from ipchain.cli.offices.passphrases import PROMPT_FOR_PASSPHRASE, PassphraseSource
from ipchain.cli.offices.running_office import parse_office_code
from ipchain.cli.offices.showing import show
from ipchain.cli.offices.vouching import vouch
from ipchain.cli.options import flag
from ipchain.errors import UsageError
from ipchain.foundation.names import OfficeId
from ipchain.foundation.user_files import write_files
from ipchain.identity.did import NETWORK_NAME
from ipchain.identity.purposes import KeyRole
from ipchain.node.keys import make_keys
from ipchain.node.keys.cards import CARD_FILE
from ipchain.node.keys.key_file import MODERATE_COST
from ipchain.node.keys.key_store import KEY_FILES, change_passphrase
from ipchain.sentences.visible_text import escape_controls

node = App(
    name="node",
    help="Run a real office, file rights and vote with it, and manage its keys and backups.",
    help_epilogue=node_run.EXIT_CODES_HELP,
)
node.default(node_run.run)

for command in (rotate, revoke, agree, enter, file, show, export, law, propose, vote, motions, vouch, backup, restore):
    node.command(command)
node.command(import_register, name="import")


@node.command
def keygen(
    office: Annotated[str, Parameter(help="The code of the office, such as EM.")],
    /,
    *,
    network: Annotated[str, flag("--network", help="The name of the network, such as pacific.")],
    keys: Annotated[Path | None, flag("--keys", help="The folder for the keys; OFFICE/keys when left out.")] = None,
    passphrase: PassphraseSource = PROMPT_FOR_PASSPHRASE,
) -> Exit:
    """Create an office's keys, encrypted with a passphrase, and a file with the public keys."""
    code = parse_office_code(office)
    _check_network_name(network)
    folder = keys if keys is not None else Path(code) / "keys"
    card = make_keys(folder, network, code, passphrase.read(new=True), MODERATE_COST)
    # The administrator collects one from each office, so this copy has the office in its name.
    card_name = f"{code}-{CARD_FILE}"
    write_files({folder / card_name: (folder / CARD_FILE).read_bytes()}, force=True)

    print(escape_controls(f"made the keys of {code} for '{network}' in {folder}"))
    print(escape_controls(f"  {card_name}  goes to the network's administrator; its fingerprint is {card.fingerprint}"))
    print(
        escape_controls(f"  {KEY_FILES[KeyRole.RECOVERY]}  replaces lost or stolen keys: move it to an offline medium")
    )
    return Exit.SUCCESS


@node.command
def reseal(
    office: Office,
    /,
    *,
    network: Annotated[str, flag("--network", help="The name of the network, such as pacific.")],
    new_passphrase_file: Annotated[
        Path | None, flag("--new-passphrase-file", help="Read the new passphrase from a file (0600); else it is asked.")
    ] = None,
    keys: Keys = None,
    passphrase: PassphraseSource = PROMPT_FOR_PASSPHRASE,
) -> Exit:
    """Change the passphrase of an office's keys."""
    _check_network_name(network)
    folder = keys or Path(office) / "keys"
    old_passphrase = passphrase.read()
    new_passphrase = PassphraseSource(file=new_passphrase_file).read(new=True)
    resealed_files = change_passphrase(folder, network, OfficeId(office), old_passphrase, new_passphrase, MODERATE_COST)
    if not resealed_files:
        raise UsageError(f"there are no keys in {folder}")
    print(escape_controls(f"under the new passphrase now: {', '.join(resealed_files)}"))
    return Exit.SUCCESS


def _check_network_name(name: str) -> None:
    if NETWORK_NAME.fullmatch(name) is None:
        raise UsageError(f"'{name}' is no name for a network; write small letters, digits and hyphens")
