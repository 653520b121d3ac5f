"""Options for the source of a passphrase. None takes the passphrase itself: other users can list arguments."""

import os
from dataclasses import dataclass
from pathlib import Path
from typing import Annotated, Final

from cyclopts import Parameter

from ipchain.cli.options import flag
from ipchain.errors import UsageError
from ipchain.identity.secret import Secret
from ipchain.node.keys import passphrase
from ipchain.node.keys.passphrase import forbid_core_dumps


@Parameter(name="*")
@dataclass(frozen=True, slots=True, kw_only=True)
class Passphrase:
    """One of these; without any, the terminal asks."""

    file: Annotated[
        Path | None, flag("--passphrase-file", help="Read the passphrase from a file that only you can read (0600).")
    ] = None
    descriptor: Annotated[
        int | None, flag("--passphrase-fd", help="Read the passphrase from this file descriptor.", whole=True)
    ] = None
    variable: Annotated[
        str | None,
        flag("--insecure-passphrase-env", help="For tests: read the passphrase from this environment variable."),
    ] = None

    def read(self, *, new: bool = False) -> Secret:
        """The passphrase; a new one is asked for twice. Raises UsageError, ComputerError."""
        given = [one for one in (self.file, self.descriptor, self.variable) if one is not None]
        # The process is about to hold keys.
        forbid_core_dumps()
        if len(given) > 1:
            raise UsageError("a passphrase comes from one place; leave the other options out")
        if self.file is not None:
            return passphrase.from_file(self.file)
        if self.descriptor is not None:
            return passphrase.from_descriptor(self.descriptor)
        if self.variable is not None:
            return passphrase.from_environment(self.variable, os.environ)
        return passphrase.from_terminal(new=new)


ASKED: Final = Passphrase()
