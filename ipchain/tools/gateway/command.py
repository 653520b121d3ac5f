"""`ipchain gateway`: serve the HTTP and JSON API of one running office."""

import os
import socket
from pathlib import Path
from typing import Annotated, Final

from ipchain.cli.exit_codes import Exit
from ipchain.cli.offices.hangup import survive_hangup
from ipchain.cli.offices.running_office import Data, Folder, Running, parse_office_code, resolve_data_folder
from ipchain.cli.options import RequireToken, flag
from ipchain.errors import ComputerError, UsageError, require_posix
from ipchain.node.local_network.gateways import LOOPBACK, TOKEN_FILE, publish_address, require_gateway_extra
from ipchain.node.log import LogStream
from ipchain.scenario.files import names_a_folder
from ipchain.sentences.visible_text import escape_controls
from ipchain.tools.gateway.tokens import AcceptedTokens, ensure_main_token, read_tokens
from ipchain.tools.gateway.write_log import WriteLog

_STDERR_FILENO: Final = 2


def gateway(
    office: Running,
    /,
    *,
    listen: Annotated[str, flag("--listen", help="The address to listen on.")] = LOOPBACK,
    port: Annotated[int, flag("--port", help="The port; 0 for a free one.", whole=True)] = 8090,
    token_file: Annotated[
        Path | None,
        flag("--token-file", help=f"Created if missing; by default '{TOKEN_FILE}' in the office's folder."),
    ] = None,
    rate: Annotated[int, flag("--rate", help="The rate limit, in requests per second.", whole=True)] = 2000,
    folder: Folder = None,
    data: Data = None,
    require_token: RequireToken = True,
) -> Exit:
    """Serve an office's HTTP API (filings, rights, certificates, blocks) and a status page."""
    require_posix("A gateway")
    require_gateway_extra()
    from ipchain.tools.gateway.link import OfficeConnection  # noqa: PLC0415 - it needs the extra
    from ipchain.tools.gateway.server import serve  # noqa: PLC0415

    if not 0 <= port < 1 << 16:
        raise UsageError(f"there is no port {port}; use 1 to 65535, or 0 for a free one")
    if rate < 1:
        raise UsageError("--rate is the number of requests per second; it must be at least 1")

    link = OfficeConnection(parse_office_code(office), resolve_data_folder(office, folder, data))
    office_folder = folder or data or link.data_folder.parent
    if not names_a_folder(office_folder):
        raise UsageError(f"there is no folder {office_folder}; name the folder of {office} with --folder")
    token_file = token_file or office_folder / TOKEN_FILE
    ensure_main_token(token_file)
    read_tokens(office_folder)  # a damaged file stops the start

    log = LogStream(_STDERR_FILENO)  # a blocked reader of the log must not stop the gateway
    tokens = AcceptedTokens(token_file, office_folder, log.write)
    with survive_hangup(lambda: log.write("SIGHUP ignored\n")), _open_listener(listen, port) as listener:
        address = publish_address(office_folder, listener)
        greeting = f"The gateway of {office} (process {os.getpid()}) is at {address}; its token is in {token_file}"
        print(escape_controls(greeting), flush=True)
        serve(link, listener, tokens, WriteLog(log.write), rate, reads_need_token=require_token)
    return Exit.SUCCESS


def _open_listener(address: str, port: int) -> socket.socket:
    family = socket.AF_INET6 if ":" in address else socket.AF_INET
    try:
        listener = socket.create_server((address, port), family=family)
    except (OSError, TypeError) as error:
        remedy = "name a free --port, and an address of this computer with --listen"
        raise ComputerError(f"cannot listen on port {port} of {address}: {error}; {remedy}") from error
    listener.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)  # its connections inherit this
    return listener
