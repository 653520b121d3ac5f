"""`ipchain tokens`: create, list and revoke the named tokens of an office's gateway."""

import sys
from pathlib import Path
from typing import Annotated, Literal

from cyclopts import App, Parameter

from ipchain.cli.exit_codes import Exit
from ipchain.cli.offices.running_office import Folder, parse_office_code, resolve_data_folder
from ipchain.cli.options import flag
from ipchain.errors import UsageError
from ipchain.node.keys.key_file import find_keys_owner
from ipchain.node.local_network.state import STATE_FILE
from ipchain.node.storage.disk import check_access
from ipchain.scenario.files import names_a_folder
from ipchain.tools.gateway.tokens import create_token, read_tokens, revoke_token

tokens = App(
    name="tokens",
    help="Create, list and revoke the named tokens of an office's gateway.",
    help_epilogue="Exit codes: 0 done, 2 wrong usage, 4 disk problem.",
)

Office = Annotated[str, Parameter(help="The code of the gateway's office.")]
Name = Annotated[str, Parameter(help="The token's name, which the gateway logs with each write.")]


@tokens.command
def create(
    office: Office,
    name: Name,
    /,
    *,
    scope: Annotated[
        Literal["read", "file"], flag("--scope", help="Whether the token may only read, or also file.")
    ] = "read",
    folder: Folder = None,
) -> Exit:
    """Create a token and print it. Only its hash is stored, so it cannot be shown again."""
    print(create_token(_find_office_folder(office, folder), name, scope))
    print(f"Created '{name}' with the scope {scope}.", file=sys.stderr)
    return Exit.SUCCESS


@tokens.command(name="list")
def list_tokens(office: Office, /, *, folder: Folder = None) -> Exit:
    """List the name and scope of each named token."""
    named_tokens = read_tokens(_find_office_folder(office, folder))
    for token in named_tokens:
        print(f"{token.scope}  {token.name}")
    if not named_tokens:
        print(f"{office} has no named tokens.", file=sys.stderr)
    return Exit.SUCCESS


@tokens.command
def revoke(office: Office, name: Name, /, *, folder: Folder = None) -> Exit:
    """Revoke a token. A running gateway refuses it at once, and ends its streams."""
    revoke_token(_find_office_folder(office, folder), name)
    print(f"Revoked '{name}'.")
    return Exit.SUCCESS


def _find_office_folder(office: str, folder: Path | None) -> Path:
    office_folder = resolve_data_folder(parse_office_code(office), folder, None).parent
    check_access(office_folder)
    if not names_a_folder(office_folder):
        raise UsageError(f"there is no folder {office_folder}; name the folder of {office} with --folder")

    # A token in another office's folder would open that office's gateway.
    owner = find_keys_owner(office_folder / "keys")
    if owner not in {None, office}:
        raise UsageError(f"{office_folder} is the folder of {owner}, not {office}")
    if owner is None and (office_folder / STATE_FILE).exists():
        raise UsageError(f"{office_folder} is the folder of a network; name the folder of {office} with --folder")
    return office_folder
