"""Rewrite spelled-out quantities in digits: `six months`, `five (5) years`, `two thirds`, `half an hour`.

The result is only a suggestion for an error message, and is parsed again before it is offered.
"""

import re
from typing import Final
from unicodedata import normalize

_BELOW_TWENTY: Final = (
    "zero", "one", "two", "three", "four", "five", "six", "seven", "eight", "nine", "ten", "eleven", "twelve",
    "thirteen", "fourteen", "fifteen", "sixteen", "seventeen", "eighteen", "nineteen",
)  # fmt: skip
_TENS: Final = ("twenty", "thirty", "forty", "fifty", "sixty", "seventy", "eighty", "ninety")
_NUMBERS: Final = {
    **{word: number for number, word in enumerate(_BELOW_TWENTY)},
    **{word: 10 * tens for tens, word in enumerate(_TENS, 2)},
}
# A compound such as `twenty-one`, or a single number word.
_NUMBER: Final = re.compile(rf"\b(?:({'|'.join(_TENS)})[ -]({'|'.join(_BELOW_TWENTY[1:10])})|({'|'.join(_NUMBERS)}))\b")
_DENOMINATORS: Final = {"half": 2, "third": 3, "quarter": 4, "fourth": 4, "fifth": 5}
_HALVES: Final = {"minute": "30 s", "hour": "30 min", "year": "6 months"}
_CHINESE_UNITS: Final = {
    "毫秒": "ms", "秒钟": "s", "秒": "s", "分钟": "min", "小时": "h", "天": "days", "个月": "months", "年": "years",
}  # fmt: skip


def rewrite_with_digits(text: str) -> str:
    """Rewrite the text with digits for its numbers. Return it unchanged if no rule applies."""
    normalised = text.strip().lower()

    # `half an hour`, `a year`, `twenty-one days`
    result = re.sub(r"\Ahalf an? (minute|hour|year)\Z", lambda match: _HALVES[match[1]], normalised)
    result = re.sub(r"\Aan? (?=[a-z]+\Z)", "1 ", result)
    result = _NUMBER.sub(_format_number_words, result)
    # `five (5) years`, but only if word and digits agree
    result = re.sub(r"\b(\d+) \(\1\)", r"\1", result)

    # `2 thirds`, a single character such as `¾`, and `1½ years`
    fraction_pattern = rf"\A(\d+)[ -]({'|'.join(_DENOMINATORS)})s?\Z"
    result = re.sub(fraction_pattern, lambda match: f"{match[1]}/{_DENOMINATORS[match[2]]}", result)
    result = re.sub(r"\A[\u00bc-\u00be\u2150-\u215e]\Z", _format_fraction_character, result)
    result = re.sub(r"\A(\d+)\u00bd(?= )", r"\1.5", result)

    # `5-year`, `30 calendar days`
    result = re.sub(r"\A(\d+)-(?=[a-z]+\Z)", r"\1 ", result)
    result = re.sub(r"(?<=\d) calendar (?=days?\b|months?\b|years?\b)", " ", result)

    # Chinese units follow at most three digits: four digits before the character for years are a calendar year.
    chinese_pattern = rf"(?<!\d)(\d{{1,3}}) ?({'|'.join(_CHINESE_UNITS)}) ?"
    result = re.sub(chinese_pattern, lambda match: f"{match[1]} {_CHINESE_UNITS[match[2]]} ", result).strip()
    return text if result == normalised else result


def _format_number_words(match: re.Match[str]) -> str:
    return str(sum(_NUMBERS[word] for word in match.groups() if word))


def _format_fraction_character(match: re.Match[str]) -> str:
    return normalize("NFKC", match[0]).replace("\u2044", "/")
