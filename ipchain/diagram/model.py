"""A message diagram as a run stores it, and as text: time runs downwards, and each office has a lane.

AA      AB      AC
o------>*------>x       AA RequestVote term=1 last_index=0 last_term=0
*<------o       |       AB RequestVoteReply term=1 granted=yes
"""

from collections.abc import Iterator
from textwrap import wrap
from typing import Final, Literal

from msgspec import Struct

from ipchain.names import SECOND, Micros
from ipchain.sentences.catalogue import ENGLISH, Language
from ipchain.sentences.localized import LocalizedText
from ipchain.sentences.sentence import Section

diagram_sentence: Final = Section("messages")

SENDS: Final = "o"
READS: Final = "*"
REFUSES: Final = "!"
LOST: Final = "x"
LATE: Final = "~"
ACTS: Final = "#"
UP: Final = "|"
DOWN: Final = " "
"""The marks of a row, one for each lane."""

RECEIVES: Final = (READS, REFUSES, LOST, LATE)
MEANINGS: Final = {SENDS: "sends", READS: "reads", REFUSES: "refuses", LOST: "lost", LATE: "late", ACTS: "acts"}
"""The keys of the legend."""

Tone = Literal["", "fault", "lie", "violation"]

_COLUMNS: Final = 120
_LEAST_TEXT: Final = 60


class Row(Struct, frozen=True):
    """A message with what became of it at each office, or an event. `at_us` is None in a story without a clock."""

    at_us: Micros | None
    marks: str
    text: LocalizedText
    remarks: tuple[LocalizedText, ...] = ()
    tone: Tone = ""

    @property
    def time(self) -> str:
        """Seconds, to the millisecond."""
        return "" if self.at_us is None else f"{self.at_us // SECOND}.{self.at_us % SECOND // 1000:03}"

    @property
    def arrows(self) -> list[tuple[int, int]]:
        """The lanes at both ends of each arrow. One leads to each receiver, from the mark before it on the way."""
        marked = [lane for lane, mark in enumerate(self.marks) if mark == SENDS or mark in RECEIVES]
        senders = [lane for lane in marked if self.marks[lane] == SENDS]
        arrows = []
        for at, lane in enumerate(marked if senders else ()):
            if lane not in senders:
                nearest = min((abs(sender - lane), sender) for sender in senders)[1]
                arrows.append((marked[at - 1 if nearest < lane else at + 1], lane))
        return arrows


class Diagram(Struct, frozen=True, kw_only=True):
    """The messages that led to one violation. If they cannot be shown, it has no rows, and `notes` say why.

    `is_expected` is True if the scenario asks for the violation. `ledger` is empty unless the run has several.
    """

    check: str
    title: LocalizedText
    lanes: tuple[str, ...] = ()
    rows: tuple[Row, ...] = ()
    notes: tuple[LocalizedText, ...] = ()
    is_expected: bool = False
    ledger: str = ""

    @property
    def legend(self) -> list[tuple[str, LocalizedText]]:
        """The marks that occur, each with its meaning."""
        used = {mark for row in self.rows for mark in row.marks}
        return [(mark, diagram_sentence(f"mark-{key}").stored()) for mark, key in MEANINGS.items() if mark in used]

    def lines(self, language: Language = ENGLISH) -> Iterator[tuple[str, Tone]]:
        """The whole diagram as lines of text."""
        yield self.title.in_language(language), ""
        yield from self.table(language)
        if self.rows:
            yield "   ".join(f"{mark} {meaning.in_language(language)}" for mark, meaning in self.legend), ""
        for note in self.notes:
            yield from ((line, "") for line in wrap(note.in_language(language), _COLUMNS))

    def table(self, language: Language = ENGLISH) -> Iterator[tuple[str, Tone]]:
        """The names of the lanes, and the rows. A long text continues below itself."""
        if not self.rows:
            return
        left = max(len(row.time) + 2 if row.time else 0 for row in self.rows)
        gap = max(5 if left else 8, 1 + max(map(len, self.lanes)))
        room = max(_LEAST_TEXT, _COLUMNS - left - gap * len(self.lanes))
        yield " " * left + "".join(lane.ljust(gap) for lane in self.lanes).rstrip(), ""
        for row in self.rows:
            first, *more = wrap(row.text.in_language(language), room, subsequent_indent="   ", break_on_hyphens=False)
            for remark in row.remarks:
                said = remark.in_language(language)
                more += wrap(said, room, initial_indent="   ^ ", subsequent_indent="     ", break_on_hyphens=False)
            yield f"{row.time + '  ' if left else '':>{left}}{_drawn(row, gap)}{first}", row.tone
            below = "".join((DOWN if mark == DOWN else UP).ljust(gap) for mark in row.marks)
            yield from ((f"{'':{left}}{below}{line}", row.tone) for line in more)

    def text(self, language: Language = ENGLISH) -> str:
        """The whole diagram as text, in `en` or `zh`."""
        return "\n".join(line for line, _ in self.lines(language))

    def __str__(self) -> str:
        return self.text()

    def __repr__(self) -> str:
        return self.text()


def _drawn(row: Row, gap: int) -> str:
    signs = list("".join(mark.ljust(gap) for mark in row.marks))
    for sender, receiver in row.arrows:
        for place in range(min(sender, receiver) * gap, max(sender, receiver) * gap):
            if signs[place] in {UP, DOWN}:
                signs[place] = "-"
        signs[receiver * gap + (1 if sender > receiver else -1)] = "<" if sender > receiver else ">"
    return "".join(signs)
