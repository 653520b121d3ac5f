"""Options for the source of a passphrase. No option takes the passphrase itself: other users can list arguments."""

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
class PassphraseSource:
    """The source of the passphrase. At most one may be given; without any, the user is prompted on the terminal."""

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
        """Read the passphrase. The terminal prompts twice for a `new` one. Raises UsageError and ComputerError."""
        sources = [source for source in (self.file, self.descriptor, self.variable) if source is not None]
        # The process is about to hold keys.
        forbid_core_dumps()
        if len(sources) > 1:
            raise UsageError("a passphrase comes from one place; leave the other options out")

        if self.file is not None:
            return passphrase.read_passphrase_file(self.file)
        if self.descriptor is not None:
            return passphrase.read_passphrase_descriptor(self.descriptor)
        if self.variable is not None:
            return passphrase.read_passphrase_variable(self.variable, os.environ)
        return passphrase.prompt_for_passphrase(new=new)


PROMPT_FOR_PASSPHRASE: Final = PassphraseSource()
