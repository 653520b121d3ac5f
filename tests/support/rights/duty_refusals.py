"""A payment for each reason for which a register refuses one."""

from ipchain.rights.actions import Pay

REASONS = [
    ("no-such-duty", Pay("drill", "declaration-of-use")),
    ("nothing-owed", Pay("drill", "royalty", "umbra")),
    ("amount-impossible", Pay("drill", "annual-fee", amount=-70, currency="EUR")),
    ("amount-short", Pay("drill", "annual-fee", amount=69, currency="EUR")),
    ("other-currency", Pay("drill", "annual-fee", amount=70, currency="USD")),
]
