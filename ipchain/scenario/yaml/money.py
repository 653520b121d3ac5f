"""Parse an amount of money as people write it: a whole number with an ISO 4217 currency.

No supported currency has three decimals, so a comma or a point before three digits is a thousands separator.
"""

import re
from collections.abc import Sequence
from typing import Final, NamedTuple
from unicodedata import normalize

from ipchain.foundation.suggestions import did_you_mean
from ipchain.problems import InvalidValue, truncate
from ipchain.rights.records.items import LARGEST_AMOUNT


class Money(NamedTuple):
    """An amount in whole units of a currency."""

    amount: int
    currency: str

    def __str__(self) -> str:
        return f"{self.amount} {self.currency}"


CURRENCIES: Final = (
    "AED", "ARS", "AUD", "BGN", "BRL", "CAD", "CHF", "CLP", "CNY", "COP", "CZK", "DKK", "EGP", "EUR", "GBP", "HKD",
    "HUF", "IDR", "ILS", "INR", "ISK", "JPY", "KES", "KRW", "MAD", "MXN", "MYR", "NGN", "NOK", "NZD", "PEN", "PHP",
    "PLN", "QAR", "RON", "RSD", "RUB", "SAR", "SEK", "SGD", "THB", "TRY", "TWD", "UAH", "USD", "VND", "XAF", "XOF",
    "XTS", "ZAR",
)  # fmt: skip
"""The supported codes. `XTS` is the code for tests, and the currency of invented offices."""

_SIGNS: Final = {
    "USD": "US$ USDOLLAR 美元", "CAD": "C$ CA$ CAN$ CANADIANDOLLAR", "AUD": "A$ AU$ AUSTRALIANDOLLAR",
    "SGD": "S$ SINGAPOREDOLLAR", "HKD": "HK$", "NZD": "NZ$", "BRL": "R$", "MXN": "MX$", "EUR": "€ EURO 欧元",
    "GBP": "£ POUND POUNDSSTERLING 英镑", "CHF": "FR SFR FRANC SWISSFRANC 瑞士法郎", "CNY": "CN¥ RMB YUAN 元 人民币",
    "JPY": "JP¥ YEN 円 日元", "KRW": "₩ WON", "INR": "₹ RS RUPEE", "RUB": "₽ ROUBLE RUBLE", "PLN": "ZŁ",
    "USD CAD AUD SGD HKD NZD MXN": "$ DOLLAR", "JPY CNY": "¥", "NOK SEK DKK": "KR",
}  # fmt: skip
"""The symbols and names of currencies, without spaces and points. A key with several codes has ambiguous symbols."""

_CODES_BY_SIGN: Final = {sign: codes.split() for codes, signs in _SIGNS.items() for sign in signs.split()}

# Captures the text before the number, the number, and the text after it. A dash in place of the cents is skipped.
_AMOUNT: Final = re.compile(r"([^\d]*?) ?([0-9](?:[0-9.,'\u2019_ ]*[0-9])?)(?:[.,][-\u2013]+)? ?([^\d]*)")
# Digits with one consistent thousands separator (`mark`), and optional cents after a different separator.
_NUMBER: Final = re.compile(
    r"(?P<whole>0|[1-9]\d*|[1-9]\d{0,2}(?P<mark>[.,'\u2019_ ])(?:\d{2}(?P=mark))*\d{3}(?:(?P=mark)\d{3})*)"
    r"(?:(?!(?P=mark))[.,](?P<cents>\d{1,2}))?"
)
_FORMAT_HINT: Final = "write digits and one code, like '1000 USD'"


def parse_money(text: str) -> Money | InvalidValue:
    """Parse an amount such as `1000 USD`, `1,000 USD`, `EUR 850`, `850,00 €`, `1 000 CHF`, `US $850`, `850 pounds`."""
    normalised = " ".join(normalize("NFKC", text).split())
    excerpt = truncate(text)
    match = _AMOUNT.fullmatch(normalised) if len(normalised) < 64 else None
    if match is None:
        return InvalidValue("E314", f"'{excerpt}' is not an amount of money", _FORMAT_HINT)

    prefix, digits, suffix = match.groups()
    is_in_parentheses = normalised.startswith("(") and normalised.endswith(")")
    if re.search("[-\u2212\u2013]", prefix) or is_in_parentheses:
        return InvalidValue("E302", f"'{excerpt}' is below zero", "write what is paid or owed, without a sign")
    number = _NUMBER.fullmatch(digits)
    if number is None:
        return InvalidValue("E314", f"'{excerpt}' is not an amount of money", _FORMAT_HINT)
    amount = int(re.sub(r"\D", "", number["whole"]))

    signs = [sign for sign in (prefix, suffix) if sign]
    code = _resolve_currency(signs, amount, excerpt, is_percentage="%" in normalised)
    if isinstance(code, InvalidValue):
        return code

    if int(number["cents"] or 0):
        note = f"write '{amount} {code}' or '{amount + 1} {code}'"
        return InvalidValue("E314", f"'{excerpt}' is not a whole amount", note)
    if amount > LARGEST_AMOUNT:
        return InvalidValue("E302", f"'{excerpt}' is too large", f"write at most '{LARGEST_AMOUNT} {code}'")
    return Money(amount, code)


def _resolve_currency(signs: Sequence[str], amount: int, excerpt: str, *, is_percentage: bool) -> str | InvalidValue:
    """Find the one currency that the signs around a number mean. The other arguments are for error messages."""
    if not signs:
        return InvalidValue("E303", f"'{excerpt}' has no currency", f"write it like '{amount} EUR' or '{amount} USD'")

    candidates = _list_possible_currencies(signs)
    if not candidates:
        note = "write a sum: ipchain knows no sales of which to take a share" if is_percentage else _FORMAT_HINT
        return InvalidValue("E314", f"'{excerpt}' is not an amount of money", note)
    if len(candidates) > 1:
        message = f"'{excerpt}' is ambiguous: several currencies are written '{signs[0]}'"
        choices = " or ".join(f"'{amount} {code}'" for code in candidates[:4])
        return InvalidValue("E314", message, f"write {choices}")
    return parse_currency(candidates[0])


def _list_possible_currencies(signs: Sequence[str]) -> list[str]:
    """List the codes that agree with all the signs, such as `$` and `USD` in `$1,000 USD`."""
    codes_per_sign: list[list[str]] = []
    for written_sign in signs:
        sign = re.sub("[ .]", "", written_sign).upper()
        code_with_symbol = re.fullmatch("([A-Z]{3})([$€£¥])", sign)
        if code_with_symbol and sign not in _CODES_BY_SIGN:
            codes_per_sign.extend(map(_look_up_sign, code_with_symbol.groups()))
        else:
            codes_per_sign.append(_look_up_sign(sign))

    common_codes = set(codes_per_sign[0]).intersection(*codes_per_sign)
    return [code for code in codes_per_sign[0] if code in common_codes]


def _look_up_sign(sign: str) -> list[str]:
    """List the codes that a symbol or name can mean, also in the plural. Any other three letters count as a code."""
    if codes := _CODES_BY_SIGN.get(sign) or _CODES_BY_SIGN.get(sign.removesuffix("S")):
        return codes
    return [sign] if re.fullmatch("[A-Z]{3}", sign) else []


def parse_currency(text: str) -> str | InvalidValue:
    """Parse the code of a supported currency."""
    if text in CURRENCIES:
        return text
    note = did_you_mean(text, CURRENCIES) or _FORMAT_HINT
    return InvalidValue("E314", f"'{truncate(text)}' is not a currency that ipchain knows", note)
