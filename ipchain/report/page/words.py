"""The catalogue as a page uses it: sentences by `section.key`, and times, numbers and dates in one language.

Results are plain text, which the renderer escapes. If a fact is `Markup`, the result is escaped `Markup`.
"""

from collections.abc import Iterable, Mapping
from datetime import date
from fractions import Fraction
from functools import cache

from markupsafe import Markup

from ipchain.errors import InvariantViolation
from ipchain.names import SECOND, Micros
from ipchain.sentences.amounts import LARGE_SIZES, translate_units
from ipchain.sentences.catalogue import ENGLISH, Language, template, word
from ipchain.sentences.localized import LocalizedText
from ipchain.sentences.moments import format_run_time
from ipchain.sentences.sentence import PLACEHOLDER, Count, Section
from ipchain.sentences.translation import translated
from ipchain.sentences.visible_text import escape_controls


@cache
def facts_of(key: str) -> frozenset[str]:
    """The facts that the sentence `section.key` takes."""
    return frozenset(fact for fact, _ in PLACEHOLDER.findall(template(ENGLISH, *key.split(".", 1))))


def quoted(text: str) -> Markup:
    """Mark a title as an English quotation. `Words.say` accepts the result as a fact."""
    return Markup('<cite lang="en">{}</cite>').format(escape_controls(text))


class Localizer:
    """The words of one language."""

    def __init__(self, language: Language) -> None:
        self.language = language

    def say(self, key: str, **facts: str | int) -> str:
        """Fill in the sentence for a key. A missing key, or a missing or surplus fact, is a bug in ipchain."""
        section, _, name = key.partition(".")
        wanted = facts_of(key)
        if wanted != set(facts):
            raise InvariantViolation("words.facts-fit", key=key, wanted=sorted(wanted), given=sorted(facts))
        counted = {fact: Count(one) if isinstance(one, int) else one for fact, one in facts.items()}
        said = Section(section)(name, **counted)
        has_markup = any(isinstance(one, Markup) for one in facts.values())
        return said.html(self.language) if has_markup else said.text(self.language)

    def word(self, kind: str, code: str) -> str:
        """A word of a closed list, such as the `verb` `assign`."""
        return word(self.language, kind, code)

    def units(self, notation: str) -> str:
        """An amount such as `3 months` or `95 %`, with the units of this language."""
        return translate_units(notation, self.language)

    def said(self, sentence: LocalizedText) -> str:
        """A sentence made from the run, in this language."""
        return sentence.in_language(self.language)

    def name(self, names: Mapping[str, str], otherwise: str) -> str:
        """A name that is kept in several languages, such as that of an office."""
        return names.get(self.language) or translated(otherwise, self.language)

    def time(self, moment_us: Micros) -> str:
        """A time in the run, the same in every language: `2:31`, `1:00:05`."""
        return format_run_time(moment_us)

    def moment(self, moment_us: Micros) -> str:
        """A moment of the run to the millisecond: `2:30.368`."""
        return f"{format_run_time(moment_us)}.{moment_us % SECOND // 1000:03}"

    def length(self, length_us: Micros) -> str:
        """A length of time, as exact as it is useful: `0.412 s`, `31 s`, `3 min 5 s`."""
        seconds = length_us // SECOND
        if seconds < 60:
            digits = 3 if seconds < 10 else 1
            return self.units(f"{length_us / SECOND:.{digits}f}".rstrip("0").rstrip(".") + " s")
        minutes, rest = divmod(seconds, 60)
        return self.units(f"{minutes} min {rest} s" if rest else f"{minutes} min")

    def number(self, value: Fraction | float) -> str:
        """A count with thousands separators, or a figure with four significant digits."""
        if value == int(value):
            return f"{int(value):,}"
        figure = float(value)
        return f"{figure:.4g}" if abs(figure) < 1000 else f"{figure:,.0f}"

    def size(self, size_bytes: float) -> str:
        """An amount of data with three significant digits: `12.3 GB`."""
        short = float(f"{size_bytes:.3g}")
        each, unit = next((one for one in (*LARGE_SIZES, (1_000, "KB")) if short >= one[0]), (1, "B"))
        return self.units(f"{self.number(short / each)}\N{NO-BREAK SPACE}{unit}")

    def share(self, value: Fraction | float) -> str:
        """A share of 1 in per cent: `33.3 %`, in Chinese `33.3%`."""
        return self.units(f"{100 * float(value):.1f}\N{NO-BREAK SPACE}%")

    def date(self, day: date) -> str:
        """A date of the calendar: `9 November 2025`, `2025年11月9日`."""
        return self.say("language.date", day=day.day, month=day.month, year=str(day.year))

    def list(self, items: Iterable[str]) -> str:
        """Several items in one line: `EM, RU`, in Chinese `EM、RU`."""
        return self.say("language.comma").join(items)

    def sentences(self, *said: str) -> str:
        """Join the non-empty sentences with the language's space."""
        return self.say("language.space").join(sentence for sentence in said if sentence)
