"""Localize the text of a report page: sentences from the message catalogue, and times, numbers and dates.

A sentence has the key `section.name`, and its `facts` are the values for its placeholders. Results are plain text,
which the renderer escapes. If any fact is `Markup`, the result is `Markup` and already escaped.
"""

from collections.abc import Iterable, Mapping
from datetime import date
from fractions import Fraction
from functools import cache

from markupsafe import Markup

from ipchain.errors import InvariantViolation
from ipchain.foundation.names import HOUR, SECOND, Micros
from ipchain.foundation.run_clock import CONTINUOUS, RunClock
from ipchain.sentences.amounts import LARGE_SIZES, format_readable_time, translate_units
from ipchain.sentences.catalogue import ENGLISH, Language, get_template, translate_word
from ipchain.sentences.clauses import round_duration
from ipchain.sentences.localized import LocalizedText
from ipchain.sentences.moments import format_run_time
from ipchain.sentences.sentence import PLACEHOLDER, Count, Section
from ipchain.sentences.translation import translate_text
from ipchain.sentences.visible_text import escape_controls


@cache
def find_placeholders(key: str) -> frozenset[str]:
    """Find the names of the placeholders in the sentence `section.name`."""
    english_template = get_template(ENGLISH, *key.split(".", 1))
    return frozenset(placeholder for placeholder, _ in PLACEHOLDER.findall(english_template))


def cite_english_title(text: str) -> Markup:
    """Mark up a title as an English citation. `Localizer.say` accepts the result as the value of a placeholder."""
    return Markup('<cite lang="en">{}</cite>').format(escape_controls(text))


class Localizer:
    """Formats text in one language: sentences from the message catalogue, and times, numbers and dates."""

    def __init__(self, language: Language, clock: RunClock = CONTINUOUS) -> None:
        self.language = language
        self.clock = clock

    def say(self, key: str, **facts: str | int) -> str:
        """Fill in the sentence with this key. A missing key, or a missing or surplus value, is a bug in ipchain."""
        placeholders = find_placeholders(key)
        if placeholders != set(facts):
            raise InvariantViolation("words.facts-fit", key=key, wanted=sorted(placeholders), given=sorted(facts))

        section, _, name = key.partition(".")
        values = {fact: Count(value) if isinstance(value, int) else value for fact, value in facts.items()}
        sentence = Section(section)(name, **values)
        if any(isinstance(value, Markup) for value in facts.values()):
            return sentence.html(self.language)
        return sentence.text(self.language)

    def label_message(self, kind: str) -> str:
        """Return the text for a kind of message. The name of a protocol's message is the same in every language."""
        if kind == "Aside":  # a message between the extra copies of Byzantine offices; the trace omits its type
            return self.say("messages.between-copies")
        return kind

    def word(self, kind: str, code: str) -> str:
        """Translate a code from a fixed vocabulary, such as the code `assign` of the kind `verb`."""
        return translate_word(self.language, kind, code)

    def localize_units(self, notation: str) -> str:
        """Translate the units in an amount such as `3 months` or `95 %`."""
        return translate_units(notation, self.language)

    def localize(self, sentence: LocalizedText) -> str:
        """Return this language's version of a text that was generated from the run."""
        return sentence.in_language(self.language)

    def name(self, names_by_language: Mapping[str, str], fallback: str) -> str:
        """Choose this language's version of a name, such as an office's. If there is none, translate `fallback`."""
        return names_by_language.get(self.language) or translate_text(fallback, self.language)

    def get_office_name(self, code: str) -> str:
        """Return the name of an office. This localizer knows no run, so that is its code."""
        return code

    def time(self, moment_us: Micros) -> str:
        """Format a time of the run, the same in every language: `2:31`, `1:00:05`, `2026-07-13 09:30`."""
        return format_run_time(moment_us, self.clock)

    def format_ledger_time(self, ledger_us: Micros) -> str:
        """Format a ledger time like a time of the run."""
        if self.clock.is_dated:
            return self.clock.ledger_time_to_datetime(ledger_us).isoformat(" ", "minutes")
        return self.time(ledger_us)

    def format_precise_time(self, moment_us: Micros) -> str:
        """Format a time of the run with milliseconds: `2:30.368`, `2026-07-13 09:30:00.368`."""
        if self.clock.is_dated:
            return self.clock.to_datetime(moment_us).isoformat(" ", "milliseconds")
        milliseconds = moment_us % SECOND // 1000
        return f"{format_run_time(moment_us)}.{milliseconds:03}"

    def length(self, duration_us: Micros) -> str:
        """Format a duration, with fewer decimals the longer it is: `0.412 s`, `31 s`, `3 min 5 s`, `2 days 3 h`."""
        if duration_us >= HOUR:
            return self.localize_units(format_readable_time(round_duration(duration_us)))

        total_seconds = duration_us // SECOND
        if total_seconds < 60:
            decimals = 3 if total_seconds < 10 else 1
            seconds_text = f"{duration_us / SECOND:.{decimals}f}".rstrip("0").rstrip(".")
            return self.localize_units(f"{seconds_text} s")

        minutes, seconds = divmod(total_seconds, 60)
        return self.localize_units(f"{minutes} min {seconds} s" if seconds else f"{minutes} min")

    def number(self, value: Fraction | float) -> str:
        """Format a number with thousands separators. A non-integer below 1,000 gets four significant digits."""
        if value == int(value):
            return f"{int(value):,}"
        float_value = float(value)
        return f"{float_value:.4g}" if abs(float_value) < 1000 else f"{float_value:,.0f}"

    def size(self, size_bytes: float) -> str:
        """Format an amount of data with three significant digits: `12.3 GB`."""
        rounded_bytes = float(f"{size_bytes:.3g}")
        unit_bytes, unit = _choose_size_unit(rounded_bytes)
        return self.localize_units(f"{self.number(rounded_bytes / unit_bytes)}\N{NO-BREAK SPACE}{unit}")

    def format_percentage(self, value: Fraction | float) -> str:
        """Format a fraction of 1 as a percentage: `33.3 %`, in Chinese `33.3%`."""
        return self.localize_units(f"{100 * float(value):.1f}\N{NO-BREAK SPACE}%")

    def format_date(self, day: date) -> str:
        """Format a calendar date: `9 November 2025`, `2025年11月9日`."""
        return self.say("language.date", day=day.day, month=day.month, year=str(day.year))

    def join_list(self, items: Iterable[str]) -> str:
        """Join the items with the language's comma: `EM, RU`, in Chinese `EM、RU`."""
        return self.say("language.comma").join(items)

    def sentences(self, *sentences: str) -> str:
        """Join the non-empty sentences with the language's space."""
        return self.say("language.space").join(sentence for sentence in sentences if sentence)


def _choose_size_unit(size_bytes: float) -> tuple[int, str]:
    """Choose the largest unit that does not exceed this size. Return its number of bytes and its symbol."""
    for unit_bytes, symbol in (*LARGE_SIZES, (1_000, "KB")):
        if size_bytes >= unit_bytes:
            return unit_bytes, symbol
    return 1, "B"
