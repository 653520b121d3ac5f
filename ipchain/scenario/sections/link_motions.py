"""The two motions about a link between ledgers that a scenario can only draft: `reopens: LINK` and `releases: STEP`.

Both are an `upgrade`. The ledger needs the link's signers or the packet's number, which are known only during the run.
So the scenario holds a draft as the upgrade's version, and `ipchain.simulator.linked_ledgers.link_motions` completes
it.
"""

from typing import Final

from ipchain.governance.link_changes import LinkChange
from ipchain.governance.link_changes import parse_link_change as change_in
from ipchain.governance.motions import Content, Upgrade

LINK_DRAFT_KEYS: Final = ("reopens", "releases")


def draft_link_motion(key: str, name: str) -> Upgrade:
    """Draft the motion for a key of `LINK_DRAFT_KEYS`, and the link or step that the key names."""
    return Upgrade(f"link {key} {name}")


def parse_link_change(content: Content) -> LinkChange | None:
    """Parse the change that a motion with the key `link` makes, which needs no draft. None for any other motion."""
    return change_in(content.version) if isinstance(content, Upgrade) else None


def parse_link_draft(content: Content) -> tuple[str, str]:
    """Parse a draft into its key and the name of its link or step. Both are empty for any other motion."""
    if isinstance(content, Upgrade):
        match content.version.split(" "):
            case ["link", key, name] if key in LINK_DRAFT_KEYS:
                return key, name
    return "", ""
