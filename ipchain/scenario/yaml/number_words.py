"""Quantities as contracts write them, in digits: `six months`, `five (5) years`, `two thirds`, `half an hour`.

The result is only a proposal: `values` parses it before it is taken.
"""

import re
from typing import Final
from unicodedata import normalize

_SMALL: Final = (
    "zero", "one", "two", "three", "four", "five", "six", "seven", "eight", "nine", "ten", "eleven", "twelve",
    "thirteen", "fourteen", "fifteen", "sixteen", "seventeen", "eighteen", "nineteen",
)  # fmt: skip
_TENS: Final = ("twenty", "thirty", "forty", "fifty", "sixty", "seventy", "eighty", "ninety")
_NUMBERS: Final = {word: n for n, word in enumerate(_SMALL)} | {word: 10 * n for n, word in enumerate(_TENS, 2)}
_NUMBER: Final = re.compile(rf"\b(?:({'|'.join(_TENS)})[ -]({'|'.join(_SMALL[1:10])})|({'|'.join(_NUMBERS)}))\b")
_PARTS: Final = {"half": 2, "third": 3, "quarter": 4, "fourth": 4, "fifth": 5}
_HALVES: Final = {"minute": "30 s", "hour": "30 min", "year": "6 months"}
_CHINESE_UNITS: Final = {
    "毫秒": "ms", "秒钟": "s", "秒": "s", "分钟": "min", "小时": "h", "天": "days", "个月": "months", "年": "years",
}  # fmt: skip


def in_digits(text: str) -> str:
    """The text with digits for its numbers; unchanged if it spells out none."""
    before = text.strip().lower()
    said = re.sub(r"\Ahalf an? (minute|hour|year)\Z", lambda found: _HALVES[found[1]], before)
    said = re.sub(r"\Aan? (?=[a-z]+\Z)", "1 ", said)
    said = _NUMBER.sub(lambda found: str(sum(_NUMBERS[word] for word in found.groups() if word)), said)
    # `five (5) years`, but only if word and digits agree.
    said = re.sub(r"\b(\d+) \(\1\)", r"\1", said)
    said = re.sub(rf"\A(\d+)[ -]({'|'.join(_PARTS)})s?\Z", lambda found: f"{found[1]}/{_PARTS[found[2]]}", said)
    said = re.sub(
        r"\A[\u00bc-\u00be\u2150-\u215e]\Z", lambda found: normalize("NFKC", found[0]).replace("\u2044", "/"), said
    )
    said = re.sub(r"\A(\d+)\u00bd(?= )", r"\1.5", said)
    said = re.sub(r"\A(\d+)-(?=[a-z]+\Z)", r"\1 ", said)
    said = re.sub(r"(?<=\d) calendar (?=days?\b|months?\b|years?\b)", " ", said)
    # Four digits before the character for years are a year of the calendar.
    chinese = rf"(?<!\d)(\d{{1,3}}) ?({'|'.join(_CHINESE_UNITS)}) ?"
    said = re.sub(chinese, lambda found: f"{found[1]} {_CHINESE_UNITS[found[2]]} ", said).strip()
    return text if said == before else said
