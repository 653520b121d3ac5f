"""What a ledger is configured to know about other ledgers, so that its rules can judge a right that spans them."""

from collections.abc import Mapping
from typing import Final

from msgspec import Struct
from msgspec.structs import replace

from ipchain.names import OfficeId
from ipchain.rights.law import OfficeLaw
from ipchain.rights.legal_profile import LegalProfile

SHAREABLE_GROUPS: Final = ("title", "parts", "licences", "interests", "dealings", "deposits")
"""The groups of items in a right's record that a link between two ledgers can share."""


class Neighbours(Struct, frozen=True):
    """The other ledgers as the ledger named `here` sees them.

    `here` is empty if the ledger stands alone, or if its edition of the law publishes no records. `seats` are each
    ledger's member offices. `profiles` and `laws` are those of the offices that are not members here, and `link_to`
    names the link that leads to each of them, if any. `shares` says for each link which of `SHAREABLE_GROUPS` it
    publishes.

    If the ledger may still vote for the edition 2027-01, `later` is its view once all its links publish.
    """

    here: str = ""
    seats: Mapping[str, tuple[OfficeId, ...]] = {}
    profiles: Mapping[OfficeId, LegalProfile] = {}
    laws: Mapping[OfficeId, OfficeLaw] = {}
    link_to: Mapping[OfficeId, str] = {}
    shares: Mapping[str, tuple[str, ...]] = {}
    later: "Neighbours | None" = None

    def sharing(self, link: str) -> "Neighbours":
        """Return the view after this link has begun to publish too."""
        final_view = self.later
        assert final_view is not None, link
        shares = {name: groups for name, groups in final_view.shares.items() if name == link or name in self.shares}
        link_to = {office: name for office, name in final_view.link_to.items() if name in shares}
        return replace(final_view, shares=shares, link_to=link_to, later=final_view)

    @property
    def linked_profiles(self) -> Mapping[OfficeId, LegalProfile]:
        """The legal profiles of the offices to which a link leads."""
        return {office: self.profiles[office] for office in self.link_to}

    @property
    def deposit_links(self) -> tuple[str, ...]:
        """The links that share deposits."""
        return tuple(link for link, groups in self.shares.items() if "deposits" in groups)

    def reaches(self, office: OfficeId) -> bool:
        """Return whether the office is reachable. Only an office of another ledger without a link is not."""
        return office in self.link_to or office not in self.laws


NO_NEIGHBOURS: Final = Neighbours()
