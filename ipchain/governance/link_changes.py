"""A motion that changes who signs for a link between two ledgers, written as the version string of an `upgrade`."""

import re
from typing import Final

from msgspec import Struct

from ipchain.foundation.names import OfficeId


class LinkChange(Struct, frozen=True):
    """A change to a link: the voting ledger's own notaries, and how many signatures it requires from its peer.

    An empty `notaries` or a `signatures` of 0 leaves that setting unchanged.
    """

    link: str
    notaries: tuple[OfficeId, ...] = ()
    signatures: int = 0

    @property
    def version(self) -> str:
        """The version string of the `upgrade` motion, such as `link bridge notaries EE MT signatures 2`."""
        words = ["link", self.link]
        if self.notaries:
            words += ["notaries", *self.notaries]
        if self.signatures:
            words += ["signatures", str(self.signatures)]
        return " ".join(words)


_CHANGE_PATTERN: Final = re.compile(
    r"link (\S+)(?= )(?: notaries((?: [A-Z0-9]{2,3})+))?(?: signatures ([1-9][0-9]{0,8}))?"
)


def parse_link_change(version: str) -> LinkChange | None:
    """Parse a string in the format of `LinkChange.version`. Return None for any other version string."""
    match = _CHANGE_PATTERN.fullmatch(version)
    if match is None:
        return None
    link, notary_codes, signatures = match.groups(default="")
    notaries = sorted(set(notary_codes.split()))
    return LinkChange(link, tuple(map(OfficeId, notaries)), int(signatures or 0))
