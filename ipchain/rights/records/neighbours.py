"""What a ledger is configured to know about other ledgers, so that its rules can judge a right that spans them."""

from collections.abc import Mapping
from typing import Final

from msgspec import Struct
from msgspec.structs import replace

from ipchain.foundation.names import OfficeId
from ipchain.rights.office_law.law import OfficeLaw
from ipchain.rights.office_law.legal_profile import LegalProfile

SHAREABLE_GROUPS: Final = ("title", "parts", "licences", "interests", "dealings", "deposits")
"""The groups of items in a right's record that a link between two ledgers can share."""


class Neighbours(Struct, frozen=True):
    """The other ledgers as the ledger `ledger_name` sees them.

    `ledger_name` is empty if the ledger stands alone, or if its edition of the law publishes no records. `profiles` and
    `laws` are those of the offices that are not members here, and `link_by_office` names the link that leads to each of
    them, if any. `shared_groups_by_link` says which of `SHAREABLE_GROUPS` each link publishes.
    If the ledger may still vote for the edition 2027-01, `after_upgrade` is its view once all its links publish.
    """

    ledger_name: str = ""
    members_by_ledger: Mapping[str, tuple[OfficeId, ...]] = {}
    profiles: Mapping[OfficeId, LegalProfile] = {}
    laws: Mapping[OfficeId, OfficeLaw] = {}
    link_by_office: Mapping[OfficeId, str] = {}
    shared_groups_by_link: Mapping[str, tuple[str, ...]] = {}
    after_upgrade: Neighbours | None = None

    def with_publishing_link(self, link: str) -> Neighbours:
        """Return the view after this link has begun to publish too."""
        final_view = self.after_upgrade
        assert final_view is not None, link
        shares = {
            name: groups
            for name, groups in final_view.shared_groups_by_link.items()
            if name == link or name in self.shared_groups_by_link
        }
        link_to = {office: name for office, name in final_view.link_by_office.items() if name in shares}
        return replace(final_view, shared_groups_by_link=shares, link_by_office=link_to, after_upgrade=final_view)

    @property
    def linked_profiles(self) -> Mapping[OfficeId, LegalProfile]:
        """The legal profiles of the offices to which a link leads."""
        return {office: self.profiles[office] for office in self.link_by_office}

    @property
    def deposit_links(self) -> tuple[str, ...]:
        """The links that share deposits."""
        return tuple(link for link, groups in self.shared_groups_by_link.items() if "deposits" in groups)

    @property
    def withholds_dealings(self) -> bool:
        """Whether some link does not share dealings."""
        return any("dealings" not in groups for groups in self.shared_groups_by_link.values())

    def can_reach(self, office: OfficeId) -> bool:
        """Return whether the office is reachable. Only an office of another ledger without a link is not."""
        return office in self.link_by_office or office not in self.laws


NO_NEIGHBOURS: Final = Neighbours()
