"""Phrases that several charts share: counts, lists of faults, notes on downsampling."""

from collections.abc import Sequence
from typing import Final

from ipchain.report.charts.svg import fitted
from ipchain.report.data.series import Band
from ipchain.report.page.words import Localizer

_NAMED_FAULTS: Final = 8


def entries(words: Localizer, count: int) -> str:
    """`1 entry`, `14 entries`."""
    return words.say("charts.entries", count=count)


def requests(words: Localizer, count: int) -> str:
    """`1 request`, `14 requests`."""
    return words.say("charts.requests", count=count)


def faults(words: Localizer, bands: Sequence[Band]) -> str:
    """When each fault was in force, as a sentence for the note; empty without faults."""
    if not bands:
        return ""
    named = tuple(_fault(words, band) for band in bands[:_NAMED_FAULTS])
    said = words.say("charts.note_faults", faults=words.list(named))
    more = len(bands) - len(named)
    return words.sentences(said, words.say("charts.note_more_faults", count=more) if more else "")


def thinning(words: Localizer, *, thinned: bool, slots: int) -> str:
    """The note on downsampling; empty if all points are drawn."""
    return words.say("charts.note_thinned", slots=slots) if thinned else ""


def short(name: str) -> str:
    """A user's name for something, shortened to fit into a sentence."""
    return fitted(name, 40, 1.0)


def _fault(words: Localizer, band: Band) -> str:
    name, since = short(band.fault), words.time(band.since_us)
    if band.until_us is None:
        return words.say("charts.fault_to_the_end", fault=name, since=since)
    return words.say("charts.fault_from_until", fault=name, since=since, until=words.time(band.until_us))
