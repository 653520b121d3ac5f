"""Reads an amount of money as people write it: a whole number with a currency of ISO 4217.

No currency here has three decimals, so a comma or a point before three digits marks thousands.
"""

import re
from collections.abc import Iterable
from typing import Final, NamedTuple
from unicodedata import normalize

from ipchain.problems import InvalidValue, truncate
from ipchain.rights.items import LARGEST_AMOUNT
from ipchain.suggestions import did_you_mean


class Money(NamedTuple):
    """So many whole units of a currency."""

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
"""`XTS` is the code for tests, and the currency of invented offices."""

_SIGNS: Final = {
    "USD": "US$ USDOLLAR 美元", "CAD": "C$ CA$ CAN$ CANADIANDOLLAR", "AUD": "A$ AU$ AUSTRALIANDOLLAR",
    "SGD": "S$ SINGAPOREDOLLAR", "HKD": "HK$", "NZD": "NZ$", "BRL": "R$", "MXN": "MX$", "EUR": "€ EURO 欧元",
    "GBP": "£ POUND POUNDSSTERLING 英镑", "CHF": "FR SFR FRANC SWISSFRANC 瑞士法郎", "CNY": "CN¥ RMB YUAN 元 人民币",
    "JPY": "JP¥ YEN 円 日元", "KRW": "₩ WON", "INR": "₹ RS RUPEE", "RUB": "₽ ROUBLE RUBLE", "PLN": "ZŁ",
    "USD CAD AUD SGD HKD NZD MXN": "$ DOLLAR", "JPY CNY": "¥", "NOK SEK DKK": "KR",
}  # fmt: skip
"""The signs and words of currencies, without spaces and points."""

_MEANINGS: Final = {sign: codes.split() for codes, signs in _SIGNS.items() for sign in signs.split()}

_AMOUNT: Final = re.compile(r"([^\d]*?) ?([0-9](?:[0-9.,'\u2019_ ]*[0-9])?)(?:[.,][-\u2013]+)? ?([^\d]*)")
_NUMBER: Final = re.compile(
    r"(?P<whole>0|[1-9]\d*|[1-9]\d{0,2}(?P<mark>[.,'\u2019_ ])(?:\d{2}(?P=mark))*\d{3}(?:(?P=mark)\d{3})*)"
    r"(?:(?!(?P=mark))[.,](?P<cents>\d{1,2}))?"
)
_EXAMPLE: Final = "write digits and one code, like '1000 USD'"


def money(text: str) -> Money | InvalidValue:
    """`1000 USD`, `1,000 USD`, `EUR 850`, `850,00 €`, `1 000 CHF`, `US $850`, `850 pounds`."""
    plain, shown = " ".join(normalize("NFKC", text).split()), truncate(text)
    found = _AMOUNT.fullmatch(plain) if len(plain) < 64 else None
    if found and (re.search("[-\u2212\u2013]", found[1]) or plain[0] + plain[-1] == "()"):
        return InvalidValue("E302", f"'{shown}' is below zero", "write what is paid or owed, without a sign")
    number = _NUMBER.fullmatch(found[2]) if found else None
    if found is None or number is None:
        return InvalidValue("E314", f"'{shown}' is not an amount of money", _EXAMPLE)
    amount, signs = int(re.sub(r"\D", "", number["whole"])), list(filter(None, (found[1], found[3])))
    if not signs:
        return InvalidValue("E303", f"'{shown}' has no currency", f"write it like '{amount} EUR' or '{amount} USD'")
    if not (meant := _currencies(signs)):
        note = "write a sum: ipchain knows no sales of which to take a share" if "%" in plain else _EXAMPLE
        return InvalidValue("E314", f"'{shown}' is not an amount of money", note)
    if len(meant) > 1:
        choices = " or ".join(f"'{amount} {one}'" for one in meant[:4])
        return InvalidValue(
            "E314", f"'{shown}' is ambiguous: several currencies are written '{signs[0]}'", f"write {choices}"
        )
    if isinstance(code := currency(meant[0]), InvalidValue):
        return code
    if int(number["cents"] or 0):
        note = f"write '{amount} {code}' or '{amount + 1} {code}'"
        return InvalidValue("E314", f"'{shown}' is not a whole amount", note)
    if amount > LARGEST_AMOUNT:
        return InvalidValue("E302", f"'{shown}' is too large", f"write at most '{LARGEST_AMOUNT} {code}'")
    return Money(amount, code)


def _currencies(signs: Iterable[str]) -> list[str]:
    """The codes that all of these signs can mean, as in `$1,000 USD`. Three letters are taken for a code."""
    meanings = []
    for sign in (re.sub("[ .]", "", sign).upper() for sign in signs):
        both = re.fullmatch("([A-Z]{3})([$€£¥])", sign)
        for part in both.groups() if both and sign not in _MEANINGS else (sign,):
            code = [part] if re.fullmatch("[A-Z]{3}", part) else []
            meanings.append(_MEANINGS.get(part) or _MEANINGS.get(part.removesuffix("S")) or code)
    return [code for code in meanings[0] if all(code in codes for codes in meanings)]


def currency(text: str) -> str | InvalidValue:
    """The code of a currency."""
    if text in CURRENCIES:
        return text
    note = did_you_mean(text, CURRENCIES) or _EXAMPLE
    return InvalidValue("E314", f"'{truncate(text)}' is not a currency that ipchain knows", note)
