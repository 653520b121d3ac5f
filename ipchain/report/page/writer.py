"""What a section writes with: its own sentences, the names of the run's offices and parties, and tables."""

from collections.abc import Callable, Iterable, Mapping
from typing import TypeVar

from ipchain.report.data.head import Head, Named
from ipchain.report.document.blocks import Content, Span, Table
from ipchain.report.page.words import Localizer
from ipchain.sentences.catalogue import ENGLISH, Language, find

_Item = TypeVar("_Item")


class SectionLocalizer(Localizer):
    """The words of one language for one section of the catalogue. Without `head`, codes stand for names."""

    def __init__(self, language: Language, section: str, head: Head | Named | None = None) -> None:
        super().__init__(language)
        self._section = section
        offices, parties = (head.offices, head.parties) if head else ((), ())
        self._offices = {
            one.code: one.name if language == ENGLISH else self.name(one.names, one.name) for one in offices
        }
        self._parties = {one.id: one.name.removesuffix("(invented)").strip() or one.id for one in parties}

    def __call__(self, key: str, /, **facts: str | int) -> str:
        """The sentence `key` of this section, or `section.key` of another."""
        return self.say(key if "." in key else f"{self._section}.{key}", **facts)

    def has(self, key: str) -> bool:
        """True if this section has the sentence."""
        return find(ENGLISH, self._section, key) is not None

    def table(
        self,
        name: str,
        caption: Content,
        items: Iterable[_Item],
        /,
        attributes: Callable[[_Item], Mapping[str, str]] = lambda _: {},
        **columns: Callable[[_Item], Content],
    ) -> Table:
        """One row for each item. A column is named by the key of its heading, with `_` for `-`."""
        every = tuple(items)
        head = [self(key.replace("_", "-")) for key in columns]
        rows = [[cell(item) for cell in columns.values()] for item in every]
        return Table(head, rows, name, caption, attributes=[attributes(item) for item in every])

    def office(self, code: str) -> str:
        """The name of an office; its code where it has none."""
        return self._offices.get(code) or code

    def offices(self, codes: Iterable[str]) -> str:
        """Several offices in one line."""
        return self.list(map(self.office, codes))

    def party(self, name: str) -> str:
        """The name of a party, without the remark that it is invented; its id where it has none."""
        return self._parties.get(name, name)

    def owners(self, owners: Iterable[tuple[str, int, int]]) -> str:
        """Owners in one line, each with its share where there are several."""
        held = tuple(owners)
        if len(held) == 1:
            return self.party(held[0][0])
        return self.list(f"{self.party(party)} {part}/{whole}" for party, part, whole in held)

    def status(self, code: str) -> str:
        """The word for the state of a right. An unknown or empty state is returned unchanged."""
        return self(f"status.{code}") if find(ENGLISH, "status", code) else code

    def doubt(self, confidence: str) -> Content:
        """The mark that follows a legal answer of this confidence; none if it is empty or `verified`."""
        if confidence in {"", "verified"}:
            return None
        return " ", Span(self(f"legal.{confidence}"), "doubt" if confidence == "unverified" else "doubt slight")
