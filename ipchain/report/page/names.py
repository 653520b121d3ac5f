"""Display names for offices, parties, kinds of rights and states, in the language of the page."""

from collections.abc import Iterable, Mapping
from typing import Final

from ipchain.report.data.head import Head
from ipchain.report.page.words import Words
from ipchain.rights.lifecycle import PHASE, State

_INVENTED = "(invented)"


class DisplayNames:
    """Names of one run in one language."""

    def __init__(self, head: Head, words: Words) -> None:
        self._words = words
        self._offices = {
            one.code: one.name if words.language == "en" else one.names.get(words.language, one.name)
            for one in head.offices
        }
        self._parties = {one.id: one.name.removesuffix(_INVENTED).strip() or one.id for one in head.parties}

    def office(self, code: str) -> str:
        """The name of an office; its code where it has none."""
        return self._offices.get(code) or code

    def offices(self, codes: Iterable[str]) -> str:
        """Several offices in one line."""
        return self._words.list(self.office(code) for code in codes)

    def party(self, name: str) -> str:
        """The name of a party, without the remark that it is invented; its id where it has none."""
        return self._parties.get(name, name)

    def owners(self, owners: Iterable[tuple[str, int, int]]) -> str:
        """Owners in one line, each with its share where there are several."""
        held = tuple(owners)
        if len(held) == 1:
            return self.party(held[0][0])
        return self._words.list(f"{self.party(party)} {part}/{whole}" for party, part, whole in held)


KINDS: Final[Mapping[str, str]] = {
    "trade-mark": "status.kind-trade-mark",
    "patent": "status.kind-patent",
    "design": "status.kind-design",
    "utility-model": "status.kind-utility-model",
    "gi": "status.kind-gi",
    "variety": "status.kind-variety",
}
"""By kind, the key of its name."""

STATES: Final[Mapping[str, str]] = {
    "filed": "status.filed",
    "examination": "status.examination",
    "published": "status.published",
    "opposed": "status.opposed",
    "pre-grant-challenge": "status.pre-grant-challenge",
    "registered": "status.registered",
    "in-force": "status.in-force",
    "challenged": "status.challenged",
    "post-grant-challenge": "status.post-grant-challenge",
    "in-grace": "status.in-grace",
    "refused": "status.refused",
    "rejected": "status.rejected",
    "withdrawn": "status.withdrawn",
    "discontinued": "status.discontinued",
    "cancelled": "status.cancelled",
    "invalidated": "status.invalidated",
    "surrendered": "status.surrendered",
    "expired": "status.expired",
    "ceased": "status.ceased",
}
"""By state, the key of its word."""


def status(state: str, words: Words) -> str:
    """The word for a state. An unknown or empty state is returned unchanged."""
    key = STATES.get(state)
    return state if key is None else words.say(key)


def phase(state: str) -> str:
    """`pending`, `protected` or `ended`; `absent` for a word that is no state."""
    for known in State:
        if known.value == state:
            return PHASE[known].value
    return "absent"
