"""`ipchain gateway`: serve the HTTP and JSON API of one running office."""

import os
import socket
from functools import partial
from pathlib import Path
from typing import Annotated, Final

from ipchain.cli.exit_codes import Exit
from ipchain.cli.hangup import survive_hangup
from ipchain.cli.options import flag
from ipchain.cli.running_office import Data, Folder, Running, parse_office_code, resolve_data_folder
from ipchain.errors import ComputerError, UsageError, require_posix
from ipchain.node.local_network.gateways import LOOPBACK, TOKEN_FILE, publish_address, require_gateway_extra
from ipchain.node.log import LogStream
from ipchain.scenario.files import names_a_folder
from ipchain.sentences.visible_text import escape_controls
from ipchain.tools.gateway.tokens import AcceptedTokens, load_or_create_token
from ipchain.tools.gateway.write_log import WriteLog

_STDERR_FILENO: Final = 2
_OPEN_READS_NOTICE: Final = (
    "Every user of this computer, and possibly every client of a proxy on it, can read without the token; "
    "--require-token prevents that."
)


def gateway(
    office: Running,
    /,
    *,
    listen: Annotated[
        str, flag("--listen", help="The address to listen on. On any but loopback, reads need a token too.")
    ] = LOOPBACK,
    port: Annotated[int, flag("--port", help="The port; 0 for a free one.", whole=True)] = 8090,
    token_file: Annotated[
        Path | None,
        flag("--token-file", help=f"Created if missing; by default '{TOKEN_FILE}' in the office's folder."),
    ] = None,
    rate: Annotated[int, flag("--rate", help="The rate limit, in requests per second.", whole=True)] = 2000,
    folder: Folder = None,
    data: Data = None,
    require_token: Annotated[
        bool, flag("--require-token", help="Require a token for reads on loopback too. Use it behind a proxy.")
    ] = False,
) -> Exit:
    """Serve an office's HTTP API (filings, rights, certificates, blocks) and a status page."""
    require_posix("A gateway")
    require_gateway_extra()
    from ipchain.tools.gateway.link import OfficeConnection  # noqa: PLC0415 - it needs the extra
    from ipchain.tools.gateway.server import is_loopback, serve  # noqa: PLC0415

    if not 0 <= port < 1 << 16:
        raise UsageError(f"there is no port {port}; use 1 to 65535, or 0 for a free one")
    if rate < 1:
        raise UsageError("--rate is the number of requests per second; it must be at least 1")

    link = OfficeConnection(parse_office_code(office), resolve_data_folder(office, folder, data))
    office_folder = folder or data or link.data_folder.parent
    if not names_a_folder(office_folder):
        raise UsageError(f"there is no folder {office_folder}; name the folder of {office} with --folder")
    token_file = token_file or office_folder / TOKEN_FILE
    tokens = AcceptedTokens(load_or_create_token(token_file))
    tokens.load(office_folder)

    log = LogStream(_STDERR_FILENO)  # a blocked reader of the log must not stop the gateway
    with survive_hangup(partial(_reload_tokens, tokens, office_folder, log)), _open_listener(listen, port) as listener:
        address = publish_address(office_folder, listener)
        greeting = f"The gateway of {office} (process {os.getpid()}) is at {address}; its token is in {token_file}"
        print(escape_controls(greeting), flush=True)
        reads_need_token = require_token or not is_loopback(listener.getsockname()[0])
        if not reads_need_token:
            print(_OPEN_READS_NOTICE, flush=True)
        serve(link, listener, tokens, WriteLog(log.write), rate, reads_need_token=reads_need_token)
    return Exit.SUCCESS


def _reload_tokens(tokens: AcceptedTokens, office_folder: Path, log: LogStream) -> None:
    try:
        message = f"SIGHUP: tokens reloaded; named tokens: {tokens.load(office_folder)}"
    except (UsageError, ComputerError) as error:
        message = f"SIGHUP: tokens not reloaded, and the previous ones remain valid: {error}"
    log.write(f"{escape_controls(message)}\n")


def _open_listener(address: str, port: int) -> socket.socket:
    family = socket.AF_INET6 if ":" in address else socket.AF_INET
    try:
        listener = socket.create_server((address, port), family=family)
    except (OSError, TypeError) as error:
        remedy = "name a free --port, and an address of this computer with --listen"
        raise ComputerError(f"cannot listen on port {port} of {address}: {error}; {remedy}") from error
    listener.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)  # its connections inherit this
    return listener
